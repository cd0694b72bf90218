package dev.highwater.boot.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.Highwater;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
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
  void everyRefusedSettingIsListed(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("sources.yml");
    Files.writeString(
        file,
        """
        highwater.sources.a:
          type: none
          allow-from: ${OFFICE}
          sinks: [{name: out, type: http, url: "http://127.0.0.1:9"}]
        highwater.sources.b:
          type: none
          sinks: [{name: out, type: http, url: "http://127.0.0.1:9", delay: 1M}]
        highwater.sources.c:
          type: none
          dedupe: {header: id, window: 1M}
          sinks: [{name: out, type: http, url: "http://127.0.0.1:9"}]
        highwater.retention.delivered: 1M
        highwater.cluster.url: postgres://127.0.0.1:9/db
        """);
    String[] arguments = {
      "--spring.config.additional-location=" + file, "--OFFICE=", "--higwater.x=canary"
    };
    PrintStream standard = System.err;
    var errors = new ByteArrayOutputStream();
    System.setErr(new PrintStream(errors, true, UTF_8));
    try {
      assertThatThrownBy(() -> CheckSettingsCommand.startTrialNode(Highwater.class, arguments))
          .hasMessageStartingWith("--higwater.x is not a setting");
    } finally {
      System.setErr(standard);
    }

    assertThat(errors.toString(UTF_8))
        .contains(
            "- highwater.sources.a.allow-from",
            "- highwater.sources.b.sinks[0].delay",
            "- highwater.sources.c.dedupe.window",
            "- highwater.retention.delivered",
            "- highwater.cluster.url")
        .doesNotContain("canary");
  }

  private static void check(Map<String, Object> settings) {
    var environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("mine", settings));
    CheckSettingsCommand.validateOverridden(environment, Path.of("unused"));
  }
}
