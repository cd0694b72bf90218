package dev.highwater.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.config.DeclaredSettings;
import dev.highwater.config.Setting;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.AbstractStringAssert;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.unit.DataSize;

@Tag("fast")
class SinkSettingsBinderTest {
  enum Acks {
    ALL,
    LEADER_ONLY
  }

  record Nested(@Setting(title = "", help = "", defaultValue = "1") Integer count) {}

  record Sample(
      @Setting(title = "", help = "") @Nullable String url,
      @Setting(title = "", help = "") List<String> secrets,
      @Setting(title = "", help = "", defaultValue = "30s") Duration timeout,
      @Setting(title = "", help = "", defaultValue = "64KB") DataSize inlineMax,
      @Setting(title = "", help = "", defaultValue = "16") Integer maxConnections,
      @Setting(title = "", help = "") Map<String, String> headers,
      @Setting(title = "", help = "", defaultValue = "410") Set<Integer> statuses,
      @Setting(title = "", help = "", defaultValue = "all") Acks compression,
      @Setting(title = "", help = "", defaultValue = "true") Boolean persistent,
      @Setting(title = "", help = "") Nested response)
      implements DeclaredSettings.Checked {
    @Override
    public void check() {
      if (maxConnections < 1) {
        throw new IllegalArgumentException("max-connections must be at least 1");
      }
    }
  }

  record Empty() {}

  @Test
  void bindsEveryKind() {
    Sample sample =
        SinkSettingsBinder.bind(
            Sample.class,
            Map.ofEntries(
                Map.entry("url", "https://example.com/a?b=c"),
                Map.entry("secrets[0]", "new,with,commas"),
                Map.entry("secrets[1]", "old"),
                Map.entry("timeout", "300ms"),
                Map.entry("inline-max", "1MB"),
                Map.entry("max-connections", "4"),
                Map.entry("headers.X-Key", "a"),
                Map.entry("headers[x.dotted_name]", "b"),
                Map.entry("statuses[0]", "404"),
                Map.entry("compression", "leader-only"),
                Map.entry("persistent", "false"),
                Map.entry("response.count", "3")));
    assertThat(sample)
        .isEqualTo(
            new Sample(
                "https://example.com/a?b=c",
                List.of("new,with,commas", "old"),
                Duration.ofMillis(300),
                DataSize.ofMegabytes(1),
                4,
                Map.of("X-Key", "a", "x.dotted_name", "b"),
                Set.of(404),
                Acks.LEADER_ONLY,
                false,
                new Nested(3)));
  }

  @Test
  void appliesDefaults() {
    Sample sample = SinkSettingsBinder.bind(Sample.class, Map.of());
    assertThat(sample.timeout()).isEqualTo(Duration.ofSeconds(30));
    assertThat(sample.secrets()).isEmpty();
    assertThat(sample.statuses()).containsExactly(410);
    assertThat(sample.url()).isNull();
    assertThat(SinkSettingsBinder.bind(Empty.class, Map.of())).isEqualTo(new Empty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ulr", "time-outs", "maxConnections", "max_connections"})
  void unknownKeyErrorListsValidKeys(String key) {
    refuses(Map.of(key, "canary"))
        .startsWith(key)
        .contains(
            "compression, headers, inline-max, max-connections, persistent, response, secrets");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"timeout.max", "secrets[2]", "url[0]", "response.cuont", "compression.max"})
  void namesUnboundNestedKey(String key) {
    refuses(Map.of(key, "canary")).startsWith(key);
  }

  @Test
  void aSinkWithoutSettingsSaysSo() {
    assertThatThrownBy(() -> SinkSettingsBinder.bind(Empty.class, Map.of("url", "canary")))
        .hasMessageStartingWith("url is not a setting of this type of sink; it has none")
        .hasMessageContainingAll("filter", "rate-limit", "retry", "transform");
  }

  @ParameterizedTest
  @CsvSource({
    "timeout, timeout is not a duration",
    "inline-max, inline-max is not a size",
    "max-connections, max-connections is not a whole number",
    "statuses[0], statuses[0] is not a whole number",
    "persistent, persistent is not true or false",
    "response.count, response.count is not a whole number",
    "compression, 'compression is not one of all, leader-only'",
  })
  void aWrongValueIsNotQuoted(String key, String message) {
    refuses(Map.of(key, "canary")).startsWith(message);
  }

  @Test
  void durationRequiresUnit() {
    refuses(Map.of("timeout", "30")).startsWith("timeout is not a duration");
  }

  @Test
  void reportsRecordValidationMessage() {
    refuses(Map.of("max-connections", "0")).isEqualTo("max-connections must be at least 1");
  }

  @Test
  void textThatLooksLikeAPlaceholderIsLiteral() {
    assertThat(SinkSettingsBinder.bind(Sample.class, Map.of("secrets[0]", "${canary}")).secrets())
        .containsExactly("${canary}");
  }

  private static AbstractStringAssert<?> refuses(Map<String, String> settings) {
    try {
      SinkSettingsBinder.bind(Sample.class, settings);
    } catch (IllegalArgumentException e) {
      assertThat(e).hasNoCause();
      return assertThat(e.getMessage()).doesNotContain("canary").doesNotContain("\n");
    }
    throw new AssertionError("binding should have failed");
  }

  @Test
  void aValueInPlaceOfACommonSectionShowsTheSection() {
    assertThatThrownBy(() -> CommonSinkSettings.takeFrom(new HashMap<>(Map.of("breaker", "false"))))
        .hasMessage(
            "breaker must be a section, such as breaker: {failures: 0}, which turns it off");
  }
}
