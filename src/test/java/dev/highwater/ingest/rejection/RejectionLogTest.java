package dev.highwater.ingest.rejection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.SourceRef;
import dev.highwater.hook.Tenants;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class RejectionLogTest {

  private long now;
  private final RejectionLog log = new RejectionLog(() -> Instant.ofEpochMilli(now));

  @Test
  void countsRepeatsUntilTheyExpire() {
    refuse("a", 1, "overload");
    refuse("a", 2, "overload");
    long version = log.changedSince(0).version();
    refuse("a", 1, "overload");
    assertThat(list("a")).extracting(Rejection::count).containsExactly(2L, 1L);
    assertThat(log.changedSince(version).rejections())
        .extracting(Rejection::firstAt)
        .containsExactly(1L);

    now += RejectionLog.RETENTION.toMillis();
    refuse("a", 1, "overload");
    assertThat(list("a")).extracting(Rejection::count).containsExactly(1L);
  }

  @Test
  void aFloodDisplacesNothingOfAnotherSource() {
    refuse("quiet", 1, "overload");
    for (int i = 0; i < 11_000; i++) {
      refuse("noisy", i, "overload");
      refuse("guess-" + i, 1, "unknown_source");
    }
    assertThat(list("quiet")).hasSize(1);
    assertThat(log.changedSince(0).rejections()).hasSize(1 + 2 * RejectionLog.MAX_PER_SOURCE);
  }

  @Test
  void boundsAllSourcesTogether() {
    for (int i = 0; i < 11_000; i++) {
      refuse("s" + i / 2, i, "overload");
    }
    assertThat(list("s0")).isEmpty();
    assertThat(log.changedSince(0).rejections()).hasSize(RejectionLog.MAX_ENTRIES);
  }

  private void refuse(String source, int client, String code) {
    now++;
    log.record(
        new Rejection.Details(SourceRef.of(source), "c" + client, "POST", 503, code, code, null));
  }

  private List<Rejection> list(String source) {
    return log.list(new RejectionQuery(Tenants.ALL, source, null, Long.MAX_VALUE, 0, 200));
  }
}
