package dev.highwater.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.source.HeapBodyLimit;
import dev.highwater.store.StoreSettings;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class MemorySizeReportTest {

  @Test
  void namesTheSizesAndTheLargestBody() {
    var report = new MemorySizeReport(StoreSettings.defaults(Path.of("data")));
    assertThat(report.line(2048L, new HeapBodyLimit(512 << 20)))
        .isEqualTo(
            "Memory of 2048 MB: a heap of 512 MB, and a store cache of 256 MB with 128 MB for"
                + " memtables. The largest body that fits is 64 MB");
  }

  @Test
  void namesNoBodyAboveTheHighestMaxBody() {
    var report = new MemorySizeReport(StoreSettings.defaults(Path.of("data")));
    assertThat(report.line(null, new HeapBodyLimit(6L << 30))).endsWith("fits is 64 MB");
    assertThat(report.line(null, new HeapBodyLimit(256 << 20))).endsWith("fits is 32 MB");
  }

  @Test
  void warnsOfAFigureThatNoLauncherHasRead() {
    assertThat(MemorySizeReport.warning(null, "512MB").orElseThrow()).contains("no effect");
    assertThat(MemorySizeReport.warning(null, "")).isEmpty();
    assertThat(MemorySizeReport.warning(512L, "512MB")).isEmpty();
  }

  @Test
  void warnsOfTooLittleMemory() {
    assertThat(MemorySizeReport.warning(256L, null).orElseThrow()).contains("needs 512 MB");
    assertThat(MemorySizeReport.warning(460L, null)).isEmpty();
  }
}
