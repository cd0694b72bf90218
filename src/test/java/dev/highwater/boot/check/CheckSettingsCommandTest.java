package dev.highwater.boot.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.Highwater;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

@Tag("fast")
class CheckSettingsCommandTest {

  @ParameterizedTest
  @CsvSource({
    "server.port, many",
    "management.server.port, many",
    "highwater.data-dir, ' '",
    "highwater.shutdown.grace, soon",
    "highwater.shutdown.grace, 30",
    "highwater.store.min-free, 10%",
    "highwater.store.ballast, 1MB",
  })
  void overriddenSettingsAreStillValidated(String name, String wrong) {
    assertThatThrownBy(() -> check(Map.of(name, wrong))).hasStackTraceContaining(name);
  }

  @Test
  void validOverriddenSettingsPass() {
    assertThatCode(() -> check(Map.of("server.port", "8080", "highwater.store.ballast", "0")))
        .doesNotThrowAnyException();
  }

  @Test
  void aSinkSecretThatNamesAMissingFileFails(@TempDir Path directory) {
    String sink = "--highwater.sources.a.sinks[0].";
    String[] arguments = {
      "--highwater.sources.a.type=none",
      sink + "name=out",
      sink + "type=sqs",
      sink + "secret-access-key=file:" + directory.resolve("missing")
    };

    assertThatThrownBy(() -> CheckSettingsCommand.startTrialNode(Highwater.class, arguments))
        .hasStackTraceContaining("sinks[0].secret-access-key: the file it names does not exist");
  }

  @Test
  void aSettingThatHasNoEffectPassesWithAWarning(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("sources.yml");
    Files.writeString(
        file,
        """
        highwater.sources.a:
          type: none
          allow-from: ${OFFICE}
          sinks: [{name: out, type: http, url: "http://127.0.0.1:9"}]
        """);
    String[] arguments = {"--spring.config.additional-location=" + file, "--OFFICE="};

    CheckResult result = CheckSettingsCommand.startTrialNode(Highwater.class, arguments);

    assertThat(result.ok()).isTrue();
    assertThat(result.details())
        .containsEntry(
            "warnings",
            List.of("highwater.sources.a.allow-from has no effect, because its variable is empty"));
  }

  @Test
  void theWarningsOfAStartAreReported() {
    String source = "--highwater.sources.a.";
    String[] arguments = {
      source + "type=stripe",
      source + "secrets[0]=canary\n",
      source + "sinks[0].name=out",
      source + "sinks[0].type=http",
      source + "sinks[0].url=http://127.0.0.1:9"
    };

    CheckResult result = CheckSettingsCommand.startTrialNode(Highwater.class, arguments);

    assertThat(result.ok()).isTrue();
    assertThat(String.valueOf(result.details().get("warnings")))
        .contains("ends in a line break", "renew-signature")
        .doesNotContain("canary");
  }

  private static void check(Map<String, Object> settings) {
    var environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("mine", settings));
    CheckSettingsCommand.validateOverridden(environment, Path.of("unused"));
  }
}
