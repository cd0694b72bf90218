package dev.highwater.source.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.config.SettingFlaws;
import dev.highwater.sink.CommonSinkSettings;
import dev.highwater.source.SourceConfigurationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stored source must load on all members of a cluster or on none, whatever their release. */
@Tag("full")
class ReleasedSinkSyntaxTest {
  @ParameterizedTest
  @CsvSource({
    "rate-limit.hooks-per-second=1_000, rate-limit.hooks-per-second",
    "rate-limit.hooks-per-second=1e3, rate-limit.hooks-per-second",
    "rate-limit.hooks-per-second=0x10, rate-limit.hooks-per-second",
    "rate-limit.burst=1s, rate-limit.hooks-per-second",
    "rate-limit.hooks-per-second=5 rate-limit.burst=, rate-limit.burst",
    "retry.retry-after-max=0, retry.retry-after-max",
    "retry.delays=1s retry.delays[0]=2s, retry.delays",
    "retry.delays[0]=1s retry.delays[1]=366d, retry.delays",
    "retry.delays[0]=0s, retry.delays",
    "retry.delays[0]=soon, retry.delays[0]",
    "inflate-max=+8mb, inflate-max",
    "http_version=H2C, http-version",
    "transform.body.text=body.a, transform.body",
    "filter[0].header=a filter[0].equals=b, filter[0].equals",
    "filter[0].header=a filter[0].in=b filter[0].equals=b, filter[0].equals",
  })
  void refusesWhatTheReleaseRefusesAndNamesTheSameField(String settings, String field) {
    assertThatThrownBy(() -> parse(settings))
        .isInstanceOfSatisfying(
            SourceConfigurationException.class,
            e -> assertThat(e.key()).isEqualTo("sinks[0]." + field));
  }

  @ParameterizedTest
  @CsvSource({
    "rate-limit.hooks-per-second=.5, rate-limit.hooks-per-second=0.5",
    "retry.retry-after-max=0s, retry.retry-after-max=PT0S",
    "breaker.failures=1_0, breaker.failures=10",
    "httpVersion=H2C, http_version=h2c",
  })
  void acceptsWhatTheReleaseAccepts(String settings, String same) {
    assertThat(parse(settings)).isEqualTo(parse(same));
  }

  @ParameterizedTest
  @CsvSource({
    "breaker.failures, ７, 7",
    "retry.attempts, ５, 5",
    "retry.factor, 1.5f, 1.5",
    "inline-max, +8MB, 8MB",
  })
  void anOldSpellingIsReadOnlyInAStoredSource(String key, String old, String plain) {
    assertThatThrownBy(() -> parse(key + "=" + old))
        .hasMessage("sinks[0]." + key + ": must be written as " + plain);
    assertThat(
            SettingFlaws.<CommonSinkSettings, RuntimeException>tolerating(
                () -> parse(key + "=" + old)))
        .isEqualTo(parse(key + "=" + plain));
  }

  private static CommonSinkSettings parse(String settings) {
    Map<String, String> sink = new HashMap<>(Map.of("name", "a", "type", "http"));
    for (String setting : settings.split(" ", -1)) {
      String[] parts = setting.split("=", 2);
      sink.put(parts[0], parts[1]);
    }
    return new SinkDefinitionParser(true, SecretReader.FOR_API)
        .of("sinks", List.of(sink))
        .getFirst()
        .common();
  }
}
