package dev.highwater.boot.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that load, but with which hooks would be rejected or their retries would fail. */
class SettingWarningsTest {
  private static final String GITHUB = "type: github, secrets: ['${S}']";
  private static final String STRIPE = "type: stripe, secrets: ['${S}']";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"canary\n", "canary\r", "canary\r\n", "\"canary\"", "'canary'"})
  void aSecretWithALineBreakOrQuotesIsReportedWithoutItsValue(String secret) throws IOException {
    assertThat(warnings(GITHUB, "", secret))
        .singleElement()
        .asString()
        .startsWith("highwater.sources.shop.secrets[0] ")
        .contains(secret.startsWith("c") ? "line break" : "quotes")
        .doesNotContain("canary");
  }

  @Test
  void theLastLineBreakOfAFileIsNoPartOfTheSecret() throws IOException {
    Path file = Files.writeString(directory.resolve("secret"), "it's\n");

    assertThat(warnings(GITHUB, "", "file:" + file)).isEmpty();
  }

  @Test
  void aSinkOfASignatureThatExpiresNeedsNoSetting() throws IOException {
    assertThat(warnings(STRIPE, "", "s")).isEmpty();
  }

  private List<String> warnings(String source, String sink, String secret) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("settings.yml"),
            "highwater.sources.shop: {%s, sinks: [{name: app, type: http, url: 'https://example.com', %s}]}"
                .formatted(source, sink));
    var report = new SettingsFileChecker(Map.of("S", secret)).check(file);
    assertThat(report.errors()).isEmpty();
    return report.warnings();
  }
}
