package dev.highwater.source.config;

import static java.util.Objects.requireNonNullElse;

import dev.highwater.config.SettingFlaws;
import dev.highwater.source.Provider;
import dev.highwater.source.RecoverySettings;
import dev.highwater.source.SourceConfigurationException;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.PrivateKey;
import java.security.interfaces.RSAPrivateKey;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.pem.PemContent;

/** Validates a source's {@code recovery} section. */
final class RecoverySettingsParser {
  private static final String NAME = "(?!\\.+(/|$))[\\w.-]{1,100}";
  private static final Pattern BASE_URL =
      Pattern.compile(
          "(?i)https?://([\\w.-]{1,253}|\\[[0-9a-f:]{2,39}])(:\\d{1,5})?(/[\\w./~-]{0,200})?");

  private final String key;
  private final RecoveryProperties properties;

  RecoverySettingsParser(String key, RecoveryProperties properties) {
    this.key = key;
    this.properties = properties;
  }

  /**
   * Returns the settings.
   *
   * @throws SourceConfigurationException at the first error
   */
  RecoverySettings parse(Provider provider, @Nullable DedupeProperties dedupe) {
    Duration window =
        dedupe == null || dedupe.window() == null ? provider.dedupeWindow() : dedupe.window();
    return switch (provider.signing().type()) {
      case "github" -> gitHub(window);
      case "stripe" -> stripe(window, dedupe);
      default ->
          throw new SourceConfigurationException(
              key, "is for the type github or stripe; remove it");
    };
  }

  private RecoverySettings stripe(Duration window, @Nullable DedupeProperties dedupe) {
    check(
        Stream.of(
                properties.repository(),
                properties.organization(),
                properties.hookId(),
                properties.token(),
                properties.appId(),
                properties.privateKey())
            .allMatch(Objects::isNull),
        "",
        "has settings for the type github; stripe takes api-key and endpoint-id");
    check(
        dedupe == null
            || (dedupe.header() == null && dedupe.body() == null && dedupe.join() == null),
        "",
        "needs Stripe's default dedupe key, by which it knows what has arrived; under dedupe, keep only window");
    String endpoint = requireNonNullElse(properties.endpointId(), "").strip();
    check(
        !endpoint.startsWith("ed_"),
        ".endpoint-id",
        "names an event destination, whose thin events cannot be recovered; use a webhook endpoint, whose id starts with we_");
    check(
        endpoint.matches("we_\\w{1,200}"),
        ".endpoint-id",
        "must be the endpoint's id, which starts with we_");
    String apiKey = secret(".api-key", properties.apiKey());
    check(
        apiKey.matches("[sr]k_[!-~]+"),
        ".api-key",
        "must be a secret or restricted key, which starts with sk_ or rk_");
    String ofOrganization =
        "is an organization's key, which Stripe accepts only with an account's context; use a key of the endpoint's account";
    check(
        !apiKey.startsWith("sk_org") || SettingFlaws.tolerates(key + ".api-key", ofOrganization),
        ".api-key",
        ofOrganization);
    return settings(
        listUrl("https://api.stripe.com", "/v1/events"),
        new RecoverySettings.StripeKey(apiKey, endpoint),
        window);
  }

  private RecoverySettings gitHub(Duration window) {
    check(properties.apiKey() == null, ".api-key", "is for the type stripe; use token");
    check(properties.endpointId() == null, ".endpoint-id", "is for the type stripe; use hook-id");
    check(
        Stream.of(properties.repository(), properties.organization(), properties.appId())
                .filter(Objects::nonNull)
                .count()
            == 1,
        "",
        "needs exactly one of repository, organization and app-id");
    String appId = properties.appId();
    return settings(
        listUrl(
            "https://api.github.com",
            (appId == null ? webhookPath() : "/app/hook") + "/deliveries"),
        appId == null ? token() : appKey(appId.strip()),
        window);
  }

  private RecoverySettings settings(
      URI list, RecoverySettings.Credential credential, Duration window) {
    return new RecoverySettings(
        list,
        properties.hookId(),
        credential,
        properties.sslBundle(),
        properties.interval(),
        maxAge(window),
        properties.attempts(),
        properties.pause(),
        window);
  }

  /** Deduplication is what makes a needless redelivery harmless. */
  private Duration maxAge(Duration dedupeWindow) {
    check(dedupeWindow.toMinutes() >= 1, "", "needs a dedupe.window of at least 1m");
    Duration maxAge =
        requireNonNullElse(
            properties.maxAge(), Collections.min(List.of(Duration.ofDays(3), dedupeWindow)));
    check(
        maxAge.compareTo(dedupeWindow) <= 0,
        ".max-age",
        "is longer than dedupe.window; raise that too");
    return maxAge;
  }

  private URI listUrl(String defaultBase, String path) {
    String url = requireNonNullElse(properties.baseUrl(), defaultBase).strip();
    String problem =
        "must be a URL such as https://github.example.com/api/v3, without a user or query";
    check(BASE_URL.matcher(url).matches(), ".base-url", problem);
    try {
      URI parsed = new URI(url.replaceFirst("/+$", "") + path);
      check(parsed.getPort() != 0 && parsed.getPort() <= 65535, ".base-url", "has an invalid port");
      return parsed;
    } catch (URISyntaxException e) {
      throw new SourceConfigurationException(key + ".base-url", problem, e);
    }
  }

  private String webhookPath() {
    Long id = properties.hookId();
    check(
        id != null && id > 0,
        ".hook-id",
        "must be the webhook's id, which GitHub sends as X-GitHub-Hook-ID");
    if (properties.repository() != null) {
      String repository = properties.repository().strip();
      check(
          repository.matches(NAME + "/" + NAME),
          ".repository",
          "must be owner/name, such as acme/shop");
      return "/repos/" + repository + "/hooks/" + id;
    }
    String organization = requireNonNullElse(properties.organization(), "").strip();
    check(organization.matches(NAME), ".organization", "must be the name in its URL, such as acme");
    return "/orgs/" + organization + "/hooks/" + id;
  }

  private RecoverySettings.Token token() {
    check(properties.privateKey() == null, ".private-key", "is for app-id; use token");
    String token = secret(".token", properties.token());
    check(token.matches("[!-~]+"), ".token", "must be printable ASCII without spaces");
    return new RecoverySettings.Token(token);
  }

  private RecoverySettings.AppKey appKey(String appId) {
    check(appId.matches(NAME), ".app-id", "must be the app's id or client id");
    check(properties.hookId() == null, ".hook-id", "is not used for an app; remove it");
    check(properties.token() == null, ".token", "cannot read an app's deliveries; use private-key");
    if (parsePem(secret(".private-key", properties.privateKey())) instanceof RSAPrivateKey rsa
        && rsa.getModulus().bitLength() >= 2048) {
      return new RecoverySettings.AppKey(appId, rsa);
    }
    throw new SourceConfigurationException(
        key + ".private-key",
        "must be the content of the app's .pem file: an unencrypted RSA key of 2048 bits or more");
  }

  /** Environment variables and single-line fields turn line breaks into \n, spaces or nothing. */
  private static @Nullable PrivateKey parsePem(String text) {
    String[] parts = text.replace("\\n", "").replace("\\r", "").split("-----", -1);
    if (parts.length != 5) {
      return null;
    }
    parts[2] = "\n" + parts[2].replaceAll("\\s", "") + "\n";
    try {
      return PemContent.of(String.join("-----", parts)).getPrivateKey();
    } catch (RuntimeException e) {
      // The message may quote the key.
      return null;
    }
  }

  private String secret(String setting, @Nullable String configured) {
    if (configured == null) {
      throw new SourceConfigurationException(key + setting, "is missing");
    }
    return configured.strip();
  }

  private void check(boolean condition, String setting, String problem) {
    if (!condition) {
      throw new SourceConfigurationException(key + setting, problem);
    }
  }
}
