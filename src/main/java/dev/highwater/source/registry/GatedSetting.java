package dev.highwater.source.registry;

import static dev.highwater.config.FeatureLevel.COMPUTED_KEYS;
import static dev.highwater.config.FeatureLevel.DELIVERY_REQUESTS;
import static dev.highwater.config.FeatureLevel.SAFE_DEFAULTS;

import dev.highwater.config.DeclaredSettings;
import dev.highwater.config.FeatureLevel;
import dev.highwater.config.SettingDescription;
import dev.highwater.rules.BodyPath;
import dev.highwater.sink.CommonSinkSettings;
import dev.highwater.sink.SinkTypes;
import dev.highwater.source.config.SourceProperties;
import dev.highwater.source.registry.document.DocumentSettings;
import dev.highwater.source.signature.CertificateSubjectPattern;
import dev.highwater.source.signature.scheme.SecretFormat;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A setting, value or type that older releases do not know. They would refuse a stored source that
 * has it, and answer its hooks with 503.
 *
 * @param description a noun phrase for messages, such as "the sink setting success"
 * @param sinkSetting the name by which the source form marks it, if it is a sink's setting
 */
public record GatedSetting(
    String description,
    FeatureLevel level,
    @Nullable String sinkSetting,
    Predicate<DocumentSettings> isUsed) {

  static final List<GatedSetting> ALL =
      Stream.concat(
              declared(),
              Stream.of(
                  prefix("order-by", "cel", COMPUTED_KEYS),
                  prefix("version", "cel", COMPUTED_KEYS),
                  prefix("version", "header", COMPUTED_KEYS),
                  value("jwt.issuer", "*", DELIVERY_REQUESTS),
                  value("jwt.audience", "*", DELIVERY_REQUESTS),
                  value("sinks.type", "pull", DELIVERY_REQUESTS),
                  value("methods", "GET", DELIVERY_REQUESTS),
                  when(
                      "the variable envelope",
                      DELIVERY_REQUESTS,
                      settings -> settings.hasExpressionWith("envelope")),
                  when(
                      "a Basic login that ends in a colon",
                      DELIVERY_REQUESTS,
                      settings ->
                          settings.has("type", "basic")
                              && settings.values("secrets").stream()
                                  .anyMatch(login -> login.strip().endsWith(":"))),
                  when(
                      "a Basic login without a user name",
                      DELIVERY_REQUESTS,
                      GatedSetting::hasEmptyUserName),
                  when(
                      "a secret that starts with " + SecretFormat.VERSIONED_WHSEC,
                      DELIVERY_REQUESTS,
                      GatedSetting::hasVersionedSecret),
                  when(
                      "an empty basic.password",
                      DELIVERY_REQUESTS,
                      settings -> settings.values("sinks.basic.password").contains("")),
                  when(
                      "a custom scheme's public key without secret-form",
                      DELIVERY_REQUESTS,
                      GatedSetting::hasPublishedKey),
                  when(
                      "a certificate subject with OpenSSL's names or an OID's text",
                      DELIVERY_REQUESTS,
                      settings ->
                          settings.values("client-certificates.subject").stream()
                              .anyMatch(CertificateSubjectPattern::hasNewerAttributes)),
                  when(
                      "a queue-url in the European Sovereign Cloud or without a region",
                      DELIVERY_REQUESTS,
                      settings ->
                          settings.values("sinks.queue-url").stream()
                              .anyMatch(
                                  url ->
                                      url.strip()
                                          .matches(
                                              "(?i)https://([^/]*\\.eu|queue\\.amazonaws\\.com)/.*"))),
                  when(
                      "a body path with a parenthesis or a non-ASCII name in brackets",
                      DELIVERY_REQUESTS,
                      settings ->
                          Stream.of("sinks.filter.body", "sinks.order-by")
                              .flatMap(path -> settings.values(path).stream())
                              .filter(value -> !DocumentSettings.startsWith(value, "cel"))
                              .anyMatch(BodyPath::hasNewerSyntax)),
                  when(
                      "a signature list without labels",
                      DELIVERY_REQUESTS,
                      settings ->
                          settings.has("scheme.signature.separator")
                              && !settings.has("scheme.signature.assignment")),
                  value("scheme.timestamp.unit", "rfc3339", DELIVERY_REQUESTS),
                  when(
                      "renew-signature on a pull sink",
                      SAFE_DEFAULTS,
                      settings ->
                          settings
                              .sinksOfType("pull")
                              .anyMatch(sink -> sink.has("sinks.renew-signature"))),
                  when(
                      "GET beside an http sink without forward",
                      SAFE_DEFAULTS,
                      settings ->
                          settings.has("methods", "GET")
                              && settings
                                  .sinksOfType("http")
                                  .anyMatch(
                                      sink ->
                                          !sink.has("sinks.forward")
                                              && !sink.has("sinks.transform"))),
                  when(
                      "Host in a sink's headers",
                      COMPUTED_KEYS,
                      settings -> settings.has("sinks.headers.host"))))
          .toList();

  /** The types of release 1.0.0. Every other one is gated, at its {@link #levelOfType level}. */
  static final Set<String> INITIAL_TYPES =
      Set.of(
          """
          adyen aws-sns azure-event-grid basic bearer bitbucket clerk cloudevents custom discord
          docusign dropbox forgejo gitea github gitlab google-pubsub http-signature hubspot intercom
          jira jwt linear mailgun meta msgraph mtls none okta openai paddle pagerduty paypal resend
          sendgrid sentry shopify slack square standard-webhooks stripe svix telegram trello twilio
          twitch woocommerce x zendesk zoom"""
              .split("\\s"));

  private static boolean hasEmptyUserName(DocumentSettings settings) {
    return settings.values("sinks.basic.username").contains("")
        || (settings.has("type", "basic")
            && settings.values("secrets").stream()
                .anyMatch(login -> login.strip().startsWith(":")));
  }

  private static boolean hasVersionedSecret(DocumentSettings settings) {
    return (settings.has("scheme.secret-form", "whsec")
            || Stream.of("standard-webhooks", "svix", "clerk", "resend", "openai", "gitlab")
                .anyMatch(type -> settings.has("type", type)))
        && settings.values("secrets").stream()
            .anyMatch(secret -> secret.startsWith(SecretFormat.VERSIONED_WHSEC));
  }

  private static boolean hasPublishedKey(DocumentSettings settings) {
    return settings.keywords("scheme.algorithm").stream()
            .anyMatch(name -> name.matches("(rsa|ecdsa|ed25519).*"))
        && (!settings.has("scheme.secret-form") || settings.has("scheme.secret-form", "raw"));
  }

  private static Stream<GatedSetting> declared() {
    Stream<SettingDescription> ofSinks =
        Stream.concat(
            DeclaredSettings.describe(CommonSinkSettings.class).stream(),
            SinkTypes.ALL.stream().flatMap(type -> type.fields().stream()));
    return Stream.concat(
        ofSinks.flatMap(setting -> declaredIn("", setting, GatedSetting::sinkSetting)),
        DeclaredSettings.describe(SourceProperties.class).stream()
            .flatMap(setting -> declaredIn("", setting, GatedSetting::setting)));
  }

  private static Stream<GatedSetting> declaredIn(
      String prefix,
      SettingDescription setting,
      BiFunction<String, FeatureLevel, GatedSetting> gate) {
    String path = prefix + setting.name();
    Stream<GatedSetting> own =
        setting.since() == FeatureLevel.INITIAL
            ? Stream.empty()
            : Stream.of(gate.apply(path, setting.since()));
    return Stream.concat(
        own, setting.fields().stream().flatMap(field -> declaredIn(path + ".", field, gate)));
  }

  /** A sink's setting and everything below it, whatever the value. */
  static GatedSetting sinkSetting(String name, FeatureLevel level) {
    return new GatedSetting(
        "the sink setting " + name, level, name, settings -> settings.has("sinks." + name));
  }

  /** A source's setting, such as {@code jwt.issuer}, and everything below it. */
  static GatedSetting setting(String path, FeatureLevel level) {
    return when("the setting " + path, level, settings -> settings.has(path));
  }

  /** A new keyword of a released setting. */
  static GatedSetting value(String path, String keyword, FeatureLevel level) {
    return when(
        "the value " + keyword + " of " + path, level, settings -> settings.has(path, keyword));
  }

  /** A new keyword before the colon in a released setting of a sink. */
  private static GatedSetting prefix(String name, String keyword, FeatureLevel level) {
    return when(
        "the sink setting " + name + " with \"" + keyword + ":\"",
        level,
        settings -> settings.hasPrefix("sinks." + name, keyword));
  }

  /** A combination of settings that older releases refuse. */
  static GatedSetting when(
      String description, FeatureLevel level, Predicate<DocumentSettings> isUsed) {
    return new GatedSetting(description, level, null, isUsed);
  }

  /**
   * Returns what needs the highest level in a document, or null if every release can load it. The
   * document need not be valid on this node.
   */
  public static @Nullable GatedSetting newestIn(byte[] document) {
    return usedIn(document).max(Comparator.comparing(GatedSetting::level)).orElse(null);
  }

  private static FeatureLevel levelOfType(String type) {
    return Set.of("asana", "notion").contains(type) ? SAFE_DEFAULTS : DELIVERY_REQUESTS;
  }

  static Stream<GatedSetting> usedIn(byte[] document) {
    var settings = DocumentSettings.of(document);
    Stream<GatedSetting> types =
        settings.keywords("type").stream()
            .filter(type -> !INITIAL_TYPES.contains(type))
            .map(type -> when("the type " + type, levelOfType(type), _ -> true));
    return Stream.concat(types, ALL.stream()).filter(gated -> gated.isUsed().test(settings));
  }
}
