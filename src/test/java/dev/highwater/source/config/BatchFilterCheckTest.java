package dev.highwater.source.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.highwater.body.PathSteps;
import dev.highwater.config.SettingFlaws;
import dev.highwater.hook.SourceRef;
import dev.highwater.source.ProviderRegistry;
import dev.highwater.source.Source;
import dev.highwater.source.SourceConfigurationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("fast")
class BatchFilterCheckTest {
  private static Source source(String type, String rule, String text, String... more) {
    Map<String, String> settings = new HashMap<>(Map.of("type", type));
    settings.put("secrets[0]", secretFor(type));
    settings.put("sinks[0].filter[0]." + rule, text);
    if (!rule.equals("when")) {
      settings.put("sinks[0].filter[0].in", "a");
    }
    if (type.equals("meta")) {
      settings.put("handshake", "off");
    }
    if (ProviderRegistry.get(type).signing().needsUrl()) {
      settings.put("external-url", "https://hooks.example.com/webhooks/shop");
    }
    for (int i = 0; i < more.length; i += 2) {
      settings.put(more[i], more[i + 1]);
    }
    return SourceFixture.parse(SourceRef.of("shop"), settings);
  }

  private static String secretFor(String type) {
    return switch (type) {
      case "svix", "standard-webhooks" -> "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
      case "sendgrid" ->
          "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE83T4O/n84iotIvIW4mdBgQ/7dAfSmpqIM8kF9mN1flpVKS3GRqe62gw+2fNNRaINXvVpiglSI8eNEc6wEA3F+g==";
      default -> "00112233445566778899aabbccddeeff";
    };
  }

  private static void assertRefused(String type, String rule, String text, String... more) {
    assertThatExceptionOfType(SourceConfigurationException.class)
        .isThrownBy(() -> source(type, rule, text, more))
        .withMessageStartingWith("split: must be set, because the filter of sink out");
  }

  static Stream<String> typesWithBatches() {
    return ProviderRegistry.types().stream()
        .filter(type -> !ProviderRegistry.get(type).batchLists().isEmpty());
  }

  @ParameterizedTest
  @MethodSource("typesWithBatches")
  void aFilterByCustomerNeedsAStatedSplit(String type) {
    for (PathSteps list : ProviderRegistry.get(type).batchLists()) {
      String path = String.join(".", list.firstItem().then("customer"));

      assertRefused(type, "body", path);
      assertThat(source(type, "body", path, "split", "true").split().isOn()).isTrue();
      assertThat(source(type, "body", path, "split", "false").split().isOn()).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          meta    ; body ; entry.0.id
          meta    ; body ; $.entry[0].changes[0].value.metadata.phone_number_id
          xero    ; body ; $.events[-1].tenantId
          xero    ; body ; events.1.tenantId
          xero    ; when ; body.events.exists(e, e.tenantId == "a")
          xero    ; when ; body.events[0].tenantId == "a" && event.type == "b"
          xero    ; when ; has(body.events[0].tenantId)
          xero    ; when ; envelope.events[0].tenantId == "a"
          xero    ; when ; toJson(body).contains("a")
          xero    ; when ; event.id == "a"
          hubspot ; body ; portalId
          hubspot ; when ; body.exists(e, e.portalId == 1)
          """)
  void everyWayToReadAnEventIsRefused(String type, String rule, String text) {
    assertRefused(type, rule, text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          meta    ; body   ; object
          meta    ; body   ; entry.0.changes.0.field
          meta    ; when   ; body.entry.exists(e, e.changes.exists(c, c.field == "a"))
          xero    ; body   ; $.events[0].eventCategory
          xero    ; header ; x-customer
          xero    ; when   ; event.type == "a" && headers["x-customer"] == "b"
          xero    ; when   ; size(body.events) > 0
          hubspot ; body   ; subscriptionType
          hubspot ; body   ; $[0].subscriptionType
          gitlab  ; body   ; changes.title.current
          github  ; body   ; commits.0.author.name
          github  ; when   ; event.id == "a"
          """)
  void theTypeAndWhatIsOutsideTheEventsNeedNoSplit(String type, String rule, String text) {
    assertThat(source(type, rule, text).split().isOn()).isFalse();
  }

  @Test
  void aListThatTheSourceDeclaresCountsToo() {
    String[] declared = {"event-type.body", "$.events[0].kind"};

    assertRefused("bearer", "body", "events.0.customer", declared);
    assertThat(source("bearer", "body", "events.0.kind", declared).split().isOn()).isFalse();
  }

  @Test
  void aStoredSourceStaysUnsplitAndHasAFlaw() {
    List<String> flaws = new ArrayList<>();

    Source stored =
        SettingFlaws.collect(
            (key, _) -> flaws.add(key), () -> source("meta", "body", "entry.0.id"));

    assertThat(stored.split().isOn()).isFalse();
    assertThat(flaws).containsExactly("source.split");
  }
}
