package dev.highwater.source.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.config.SettingFlaws;
import dev.highwater.hook.SourceRef;
import dev.highwater.source.OfflineProviderClients;
import dev.highwater.source.RecoverySettings;
import dev.highwater.source.SourceConfigurationException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoverySettingsTest {
  private static @Nullable RecoverySettings parse(String... settings) {
    Map<String, Object> flat =
        new HashMap<>(
            Map.of(
                "type",
                "github",
                "secrets[0]",
                "s3cret",
                "sinks[0].name",
                "out",
                "sinks[0].type",
                "http",
                "recovery.base-url",
                "http://127.0.0.1/api/v3/"));
    for (String setting : settings) {
      String[] parts = setting.split("=", 2);
      flat.put(parts[0].startsWith(".") ? "recovery" + parts[0] : parts[0], parts[1]);
    }
    return new SourceDocumentParser(OfflineProviderClients.NONE, null)
        .create(SourceRef.of("github"), flat, null)
        .recovery();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "type=stripe|for the type github",
        "type=shopify|for the type github or stripe",
        ".api-key=sk_test_canary|for the type stripe",
        ".organization=acme|exactly one",
        ".repository=acme|owner/name",
        ".repository=acme/..|owner/name",
        ".hook-id=0|hook-id",
        ".token=|token",
        ".token=canary x|token",
        ".token=file:token|only the configuration",
        ".private-key=canary|private-key",
        ".base-url=http://canary@127.0.0.1|base-url",
        ".interval=0s|interval",
        ".max-age=7d|dedupe.window",
        "dedupe.window=0s|dedupe.window",
        ".attempts=0|attempts"
      })
  void anErrorNamesItsCause(String setting, String message) {
    assertThatThrownBy(() -> parse(".repository=acme/shop", ".hook-id=7", ".token=canary", setting))
        .isInstanceOf(SourceConfigurationException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("canary");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ".endpoint-id=ed_1|thin events",
        ".endpoint-id=we_1/../x|starts with we_",
        ".api-key=pk_test_canary|sk_ or rk_",
        ".api-key=sk_test_canary x|sk_ or rk_",
        ".api-key=sk_org_test_canary|key of the endpoint's account",
        "dedupe.body=id|default dedupe key",
        "dedupe.window=0s|dedupe.window"
      })
  void anErrorForStripeNamesItsCause(String setting, String message) {
    assertThatThrownBy(
            () -> parse("type=stripe", ".endpoint-id=we_1", ".api-key=rk_test_canary", setting))
        .isInstanceOf(SourceConfigurationException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("canary");
  }

  @Test
  void aStoredSourceWithAnOrganizationsKeyLoadsWithAFlaw() {
    List<String> flaws = new ArrayList<>();
    var settings =
        SettingFlaws.collect(
            (key, problem) -> flaws.add(key + ": " + problem),
            () ->
                Objects.requireNonNull(
                    parse("type=stripe", ".endpoint-id=we_1", ".api-key=sk_org_test_canary")));
    assertThat(settings.isStripe()).isTrue();
    assertThat(flaws).singleElement().asString().contains("api-key").doesNotContain("canary");
  }

  @Test
  void aPrivateKeyIsReadHoweverItsLinesWereJoined() throws Exception {
    var generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    var key = generator.generateKeyPair().getPrivate();
    String pem =
        "-----BEGIN PRIVATE KEY-----\r\n"
            + Base64.getMimeEncoder().encodeToString(key.getEncoded())
            + "\r\n-----END PRIVATE KEY-----\r\n";
    for (String lineBreak : List.of("\r\n", "\n", "\\n", " ", "")) {
      var settings =
          Objects.requireNonNull(
              parse(".app-id=12", ".private-key=" + pem.replace("\r\n", lineBreak)));
      assertThat(settings.credential()).isEqualTo(new RecoverySettings.AppKey("12", key));
      assertThat(settings.deliveries()).hasPath("/api/v3/app/hook/deliveries");
    }
    assertThatThrownBy(() -> parse(".app-id=12", ".private-key=" + pem.substring(0, 200)))
        .hasMessageContaining(".pem");
  }
}
