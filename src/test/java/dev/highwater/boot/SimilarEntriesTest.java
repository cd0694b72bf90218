package dev.highwater.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.operator.security.AccessSettingsValidator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Tokens and notification targets whose names differ only in dashes. */
class SimilarEntriesTest {
  private static final String FIRST_HASH = "a".repeat(64);
  private static final String SECOND_HASH = "b".repeat(64);

  @TempDir Path directory;

  @Test
  void aTokenDoesNotTakeTheRoleOfAnother() throws IOException {
    var environment =
        environment(
            Map.of(),
            "highwater.access.tokens: {ci-1: {role: admin, hash: %s}, ci1: {hash: %s}}"
                .formatted(FIRST_HASH, SECOND_HASH));

    assertThatThrownBy(() -> validateTokens(environment))
        .hasMessageContaining("tokens.ci1.role must be");
  }

  @Test
  void tokensInTwoFilesKeepTheirOwnHashes() throws IOException {
    var environment =
        environment(
            Map.of(),
            "highwater.access.tokens.Ci-1: {role: admin, hash: " + FIRST_HASH + "}",
            "highwater.access.tokens.ci_1: {role: viewer, hash: " + SECOND_HASH + "}");

    assertThatCode(() -> validateTokens(environment)).doesNotThrowAnyException();
  }

  @Test
  void aVariableSuppliesTheHashOfATokenWithADash() throws IOException {
    var environment =
        environment(
            Map.of("HIGHWATER_ACCESS_TOKENS_CIBOT_HASH", FIRST_HASH),
            "highwater.access.tokens.ci-bot.role: viewer");

    assertThatCode(() -> validateTokens(environment)).doesNotThrowAnyException();
  }

  @Test
  void aTargetDoesNotSendTheCredentialOfAnother() throws IOException {
    var environment =
        environment(
            Map.of("PAGER", "http://localhost/pager"),
            """
            highwater.notifications.targets:
              on-call: {url: "${PAGER}", bearer-token: 0123, events: [breaker]}
              oncall: {url: "http://localhost/chat"}
            """);

    var targets = NotificationConfiguration.bind(environment).targets();

    assertThat(targets).containsOnlyKeys("on-call", "oncall");
    assertThat(targets.get("on-call"))
        .extracting("url", "bearerToken")
        .containsExactly("http://localhost/pager", "0123");
    assertThat(targets.get("oncall"))
        .extracting("url", "bearerToken", "events")
        .containsExactly("http://localhost/chat", null, List.of());
  }

  @Test
  void aVariableChangesATargetWithADashAndAddsNoSecondOne() throws IOException {
    var environment =
        environment(
            Map.of("HIGHWATER_NOTIFICATIONS_TARGETS_ONCALL_URL", "http://localhost/new"),
            "highwater.notifications.targets.on-call: {url: 'http://localhost/old', format: slack}");

    var targets = NotificationConfiguration.bind(environment).targets();

    assertThat(targets).containsOnlyKeys("on-call");
    assertThat(targets.get("on-call")).extracting("url").isEqualTo("http://localhost/new");
  }

  @Test
  void namesInBracketsKeepTheirSettings() throws IOException {
    var environment =
        environment(
            Map.of(),
            """
            highwater.access.tokens:
              "[a@bc.com]": {role: admin, hash: %s}
              "[ab@c.com]": {role: viewer, hash: %s}
            highwater.notifications.targets: {"[team-1-23]": {url: a}, "[team-12-3]": {url: b}}
            """
                .formatted(FIRST_HASH, SECOND_HASH));

    assertThatCode(() -> validateTokens(environment)).doesNotThrowAnyException();
    assertThat(NotificationConfiguration.bind(environment).targets().values())
        .extracting("url")
        .containsExactlyInAnyOrder("a", "b");
  }

  private static void validateTokens(StandardEnvironment environment) {
    AccessSettingsValidator.validate(
        Binder.get(
            environment, BindingConfiguration.bindHandler(environment, BindHandler.DEFAULT)));
  }

  private StandardEnvironment environment(Map<String, Object> variables, String... files)
      throws IOException {
    var environment = new StandardEnvironment();
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    environment
        .getPropertySources()
        .replace(name, new SystemEnvironmentPropertySource(name, variables));
    List<String> paths = new ArrayList<>();
    for (String file : files) {
      paths.add(Files.writeString(directory.resolve(paths.size() + ".yml"), file).toString());
    }
    environment
        .getPropertySources()
        .addFirst(
            new MapPropertySource(
                "files", Map.of("spring.config.location", String.join(",", paths))));
    ConfigDataEnvironmentPostProcessor.applyTo(environment);
    return environment;
  }
}
