package dev.highwater.source.config;

import static dev.highwater.config.Setting.Kind.SECRET;
import static dev.highwater.config.Setting.Kind.URL;

import dev.highwater.config.DeclaredSettings;
import dev.highwater.config.Setting;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The Stripe endpoint or GitHub webhook whose missed events are requested again. */
public record RecoveryProperties(
    @Setting(
            title = "API key",
            help =
                "Stripe's secret key, or a restricted key that may read webhook endpoints, and read and resend events.",
            kind = SECRET,
            sourceTypes = "stripe")
        @Nullable String apiKey,
    @Setting(
            title = "Endpoint id",
            help = "Stripe shows it on the endpoint's page.",
            example = "we_1Mr5jULkdIwHu7ix",
            sourceTypes = "stripe")
        @Nullable String endpointId,
    @Setting(
            title = "Repository",
            help = "For a repository's webhook.",
            example = "acme/shop",
            sourceTypes = "github")
        @Nullable String repository,
    @Setting(
            title = "Organization",
            help = "For an organization's webhook.",
            example = "acme",
            sourceTypes = "github")
        @Nullable String organization,
    @Setting(
            title = "Webhook id",
            help = "GitHub sends it as `X-GitHub-Hook-ID`. Not for an app.",
            sourceTypes = "github")
        @Nullable Long hookId,
    @Setting(
            title = "Access token",
            help = "Needs write access to webhooks. Not for an app.",
            kind = SECRET,
            sourceTypes = "github")
        @Nullable String token,
    @Setting(title = "App id", help = "For an app's webhook.", sourceTypes = "github")
        @Nullable String appId,
    @Setting(
            title = "Private key",
            help = "The content of the app's `.pem` file.",
            kind = SECRET,
            multiline = true,
            sourceTypes = "github")
        @Nullable String privateKey,
    @Setting(
            title = "API URL",
            help =
                "By default `https://api.stripe.com` or `https://api.github.com`. For GitHub Enterprise Server, `https://HOST/api/v3`.",
            kind = URL)
        @Nullable String baseUrl,
    @Setting(
            title = "SSL bundle",
            help = "A bundle in the node's configuration that trusts the server's CA.")
        @Nullable String sslBundle,
    @Setting(
            title = "Check every",
            help = "1s to 24h.",
            defaultValue = "5m",
            min = "1s",
            max = "24h")
        Duration interval,
    @Setting(
            title = "Oldest delivery",
            help = "At most 7d and the dedupe window.",
            defaultValue = "3d",
            min = "1m",
            max = "7d")
        @Nullable Duration maxAge,
    @Setting(
            title = "Requests per delivery",
            help = "Before giving up; 1 to 100.",
            defaultValue = "8",
            min = "1",
            max = "100")
        Integer attempts,
    @Setting(
            title = "Pause between requests",
            help = "Avoids the provider's rate limits.",
            defaultValue = "1s",
            min = "0s",
            max = "1m")
        Duration pause) {

  /** Omits the credentials. */
  @Override
  public String toString() {
    return DeclaredSettings.toString(this);
  }
}
