package dev.highwater.ingest.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.unit.DataSize;

@Tag("fast")
class ClaimCheckPropertiesTest {
  private static final DataSize MAX = DataSize.ofMegabytes(64);

  @Test
  void externalUrlMayHaveAPathOrTrailingSlash() {
    assertThat(new ClaimCheckProperties("http://10.0.0.7:8080/", MAX).externalUrl())
        .isEqualTo("http://10.0.0.7:8080");
    assertThat(new ClaimCheckProperties("https://example.com/hooks", MAX).externalUrl())
        .isEqualTo("https://example.com/hooks");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "hooks.example.com",
        "ftp://hooks.example.com",
        "https://",
        "https://user:canary@example.com",
        "https://example.com/?canary=1",
        "https://example.com/#canary",
        "https://exämple.com",
        "https://example.com/a b"
      })
  void rejectsAnInvalidUrlWithoutQuotingIt(String url) {
    assertThatThrownBy(() -> new ClaimCheckProperties(url, MAX))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("highwater.claims.external-url must be")
        .message()
        .doesNotContain("canary");
  }

  @Test
  void capsDownloadBytesAtASixteenthOfTheHeap() {
    var properties = new ClaimCheckProperties(null, MAX);
    assertThat(properties.within(8L << 30).maxBytes()).isEqualTo(MAX);
    assertThat(properties.within(250 << 20).maxBytes()).isEqualTo(DataSize.ofMegabytes(3));
    assertThatThrownBy(() -> new ClaimCheckProperties(null, DataSize.ofKilobytes(1)))
        .hasMessageStartingWith("highwater.claims.max-bytes must be at least 1MB");
  }
}
