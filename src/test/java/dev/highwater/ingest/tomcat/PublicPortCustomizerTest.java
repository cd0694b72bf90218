package dev.highwater.ingest.tomcat;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.unit.DataSize;

@Tag("fast")
class PublicPortCustomizerTest {
  @Test
  void connectionLimitScalesWithTheHeap() {
    assertThat(PublicPortCustomizer.maxConnectionsFor(DataSize.ofMegabytes(512).toBytes()))
        .isEqualTo(491);
    assertThat(PublicPortCustomizer.maxConnectionsFor(DataSize.ofGigabytes(4).toBytes()))
        .isEqualTo(3932);
  }

  @Test
  void allowsAtLeastOneConnection() {
    assertThat(PublicPortCustomizer.maxConnectionsFor(1)).isEqualTo(1);
  }
}
