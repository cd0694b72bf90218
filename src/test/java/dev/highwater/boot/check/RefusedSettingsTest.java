package dev.highwater.boot.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.boot.BindingConfiguration;
import dev.highwater.boot.OfflineSettingsValidator;
import dev.highwater.config.SecretResolver;
import dev.highwater.config.SettingFlaws;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Settings that would silently do something else than they say. */
class RefusedSettingsTest {
  private static final String SOURCE =
      """
      highwater.sources.a.type: none
      highwater.sources.a.sinks[0]: {name: out, type: http, url: "http://127.0.0.1:9"}
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "highwater.backup.to",
        "highwater.archive.to",
        "highwater.encryption.keys",
        "highwater.wal",
        "highwater.retention.delivered",
        "highwater.access.oidc.audience",
        "highwater.egress.configured-sources.deny",
        "highwater.egress.configured-sources.others",
        "highwater.sources.a.allow-from",
        "highwater.sources.a.jwt.email",
        "highwater.sources.a.sinks[0].secrets",
        "highwater.tenants.t.sources.b.allow-from",
        "management.server.address",
        "server.ssl.bundle"
      })
  void anEmptyVariableIsRefusedUnlessItIsOptional(String key) throws IOException {
    Map<String, String> empty = Map.of("E", "");
    for (String required : List.of("${E}", "${E:fallback}")) {
      String text = SOURCE + key + ": " + required;
      ConfigurableEnvironment settings = load(text, empty);

      assertThatThrownBy(() -> UnknownSettingsCheck.check(settings))
          .hasMessageContainingAll(key, "line 3", "is empty", "${E:}");
      assertThatThrownBy(() -> UnknownSettingsCheck.checkReloaded(settings))
          .hasMessageContaining(key);
      assertThat(checkFile(text, empty)).anyMatch(error -> error.startsWith(key + " ("));
    }
    assertThat(IneffectiveSettingsCheck.errors(load(SOURCE + key + ": ${E:}", empty))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backup.to: /mnt                    | HIGHWATER_BACKUP_TO           | ''        | turns off
          sources.a.allow-from: [10.0.0.0/8] | HIGHWATER_SOURCES_A_ALLOWFROM | ''        | turns off
          backup.keep: 3                     | MANAGEMENT_SERVER_ADDRESS     | ''        | turns off
          backup.keep: 3                     | HIGHWATER_BACKUP_TO           | ''        |
          backup.to: ${HIGHWATER_BACKUP_TO:} | HIGHWATER_BACKUP_TO           | ''        |
          encryption.keys: ${E}              | HIGHWATER_ENCRYPTION_KEYS_0   | key       |
          cluster.password: ${E}             | OTHER                         | ''        |
          cluster.url: postgres://db/a       | OTHER                         | ''        | needs highwater.wal
          cluster.url: postgres://db/a       | HIGHWATER_WAL                 | local     |
          cluster.url: ${E:}                 | OTHER                         | ''        |
          sources.a.secrets: ["${S}"]        | S                             | "canary"  | has quotes
          sources.a.secrets: ["me:${S}"]     | S                             | '''canary''' | has quotes
          sources.a.secrets: ["${S}"]        | S                             | "can"ary  |
          cluster.password: ${S}             | S                             | "canary"  | has quotes
          encryption.keys: ["${S}"]          | S                             | "canary"  | has quotes
          backup.keep: 3                     | HIGHWATER_SOURCES_A_SECRETS_0 | "canary"  | has quotes
          sources.a.sinks[0].password: ${S}  | S                             | "canary"  | has quotes
          sources.a.sinks[0].headers.Authorization: Bearer ${S} | S          | "canary"  | has quotes
          sources.a.sinks[0].headers.If-Match: ${S} | S                      | "canary"  |
          """)
  void aVariableIsJudgedByItsEffect(
      String setting, String variable, String value, @Nullable String error) throws IOException {
    var settings = load("highwater." + setting, Map.of("E", "", variable, value));

    assertThat(IneffectiveSettingsCheck.errors(settings))
        .hasSize(error == null ? 0 : 1)
        .allSatisfy(text -> assertThat(text).contains(error).doesNotContain("canary"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r", "\r\n"})
  void theEndOfALineIsNotPartOfASecret(String end) throws IOException {
    var settings =
        load(
            "highwater.sources.a: {secrets: ['${S}:${S}'], verify-token: '${S}'}",
            Map.of("S", "s" + end, "HIGHWATER_CLUSTER_PASSWORD", "s" + end));
    var binder =
        Binder.get(settings, BindingConfiguration.bindHandler(settings, BindHandler.DEFAULT));
    Path file = Files.writeString(directory.resolve("secret"), "\"s\"" + end);

    assertThat(binder.bind("highwater.sources.a.secrets[0]", String.class).get()).isEqualTo("s:s");
    assertThat(binder.bind("highwater.sources.a.verify-token", String.class).get()).isEqualTo("s");
    assertThat(binder.bind("highwater.cluster.password", String.class).get()).isEqualTo("s");
    assertThat(SecretResolver.resolve("key", "s" + end)).isEqualTo("s");
    assertThat(SecretResolver.resolve("key", "file:" + file)).isEqualTo("\"s\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retention.delivered                | 1%s
          backup.every                       | 6 %s
          notifications.min-interval         | 1.5%s
          sources.a.expect-every             | 10%s
          sources.a.sinks[0].delay           | 1%s
          sources.a.sinks[0].timeout         | 1%s
          sources.a.sinks[0].retry.delays    | [10s, 1%s]
          sources.a.sinks[0].retry.delays    | 10s,1%s
          """)
  void aCapitalMIsRefusedInEveryTime(String key, String value) throws IOException {
    String text = SOURCE + "highwater." + key + ": " + value;

    assertThat(checkFile(text.formatted("m"), Map.of())).isEmpty();
    assertThat(checkFile(text.formatted("M"), Map.of()))
        .singleElement()
        .asString()
        .contains(key, "minutes or months");
  }

  @Test
  void anEmptySecretInAListIsRefusedOnceAndCannotBeOptional() throws IOException {
    String text = SOURCE + "highwater.sources.a.sinks[0].secrets: ['${E}']";

    assertThat(checkFile(text, Map.of("E", "")))
        .singleElement()
        .asString()
        .contains("secrets[0]", "a secret must have a value");
  }

  @Test
  void aStoredSourceKeepsItsMinutesAndHasAFlawForEach() throws IOException {
    var settings =
        load(SOURCE + "highwater.sources.a: {expect-every: 10M, 'sinks[0].delay': 1M}", Map.of());
    List<String> flaws = new ArrayList<>();
    try (var validator = new OfflineSettingsValidator(settings)) {
      SettingFlaws.collect(
          (key, _) -> flaws.add(key),
          () -> {
            validator.steps().getLast().run();
            return true;
          });

      assertThat(validator.sources()).hasSize(1);
    }
    assertThat(flaws)
        .containsExactly("highwater.sources.a.expect-every", "highwater.sources.a.sinks[0].delay");
  }

  @Test
  void anOptionMustBeASettingOrHaveAPlaceholder() throws IOException {
    var settings = load("highwater.data-dir: ${my.dir:data}", Map.of());
    var options = settings.getPropertySources();
    options.addFirst(new SimpleCommandLinePropertySource("--my.dir=a", "--server.port=1", "--S=a"));
    assertThatCode(() -> UnknownSettingsCheck.check(settings)).doesNotThrowAnyException();

    options.addFirst(new SimpleCommandLinePropertySource("--higwater.x=canary"));
    assertThatThrownBy(() -> UnknownSettingsCheck.check(settings))
        .hasMessage("--higwater.x is not a setting, and no placeholder refers to it");
  }

  private List<String> checkFile(String text, Map<String, String> variables) throws IOException {
    return new SettingsFileChecker(variables).check(write(text)).errors();
  }

  private ConfigurableEnvironment load(String text, Map<String, String> variables)
      throws IOException {
    var settings = new IsolatedSettings(write(text), null, _ -> null).environment();
    settings
        .getPropertySources()
        .addBefore(
            "variables",
            new SystemEnvironmentPropertySource("systemEnvironment", Map.copyOf(variables)));
    return settings;
  }

  private Path write(String text) throws IOException {
    return Files.writeString(directory.resolve("own.yml"), text);
  }
}
