package dev.highwater.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class PullResponseReaderTest {
  private static final String RESPONSE =
      "{\"leases\":[\"a\",\"b\"],\"items\":[\"" + "x".repeat(950) + "\"]}";
  private final List<String> extended = new ArrayList<>();
  private long now;

  private JsonNode read(String response, Duration per100Bytes) throws IOException {
    var link =
        new ByteArrayInputStream(response.getBytes(UTF_8)) {
          @Override
          public synchronized int read(byte[] buffer, int offset, int length) {
            now += per100Bytes.toNanos();
            return super.read(buffer, offset, Math.min(100, length));
          }
        };
    return new PullResponseReader(link, leases -> extended.add(leases.toString()), () -> now)
        .readFields();
  }

  @Test
  void leasesAreExtendedEveryFewSecondsOfADownload() throws IOException {
    assertThat(read(RESPONSE, Duration.ofSeconds(1)).toString()).isEqualTo(RESPONSE);
    assertThat(extended).hasSize(3).containsOnly("[\"a\",\"b\"]");
  }

  @Test
  void aQuickDownloadNeedsNoExtension() throws IOException {
    assertThat(read(RESPONSE, Duration.ofMillis(100)).toString()).isEqualTo(RESPONSE);
    assertThat(extended).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<html>", "[1]", "{\"items\":[]"})
  void anythingButAWholeObjectHasNoFields(String response) throws IOException {
    assertThat(read(response, Duration.ZERO).size()).isZero();
  }
}
