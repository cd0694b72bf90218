package dev.highwater.source.config;

import static dev.highwater.config.Setting.Kind.URL;

import dev.highwater.config.Setting;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How a source checks signed tokens. */
public record JwtProperties(
    @Setting(
            title = "Key set URL",
            help =
                "Where the issuer publishes its keys, instead of a secret. Leave empty for Pub/Sub"
                    + " and Teams.",
            kind = URL,
            example = "https://login.example.com/.well-known/jwks.json",
            sourceTypes = {"jwt", "google-pubsub", "azure-event-grid", "msteams"},
            main = true)
        @Nullable String jwksUrl,
    @Setting(
            title = "Token algorithm",
            help =
                "Required with a secret. All but `HS256`, `HS384` and `HS512` take a public key as"
                    + " the secret.",
            values = {
              "HS256", "HS384", "HS512", "RS256", "RS384", "RS512", "PS256", "PS384", "PS512",
              "ES256", "ES384", "ES512", "EdDSA", "Ed25519"
            },
            sourceTypes = "jwt",
            main = true)
        @Nullable String algorithm,
    @Setting(
            title = "Issuer",
            help = "The accepted `iss` claims. Leave empty for Pub/Sub and Teams.",
            maxEntries = 64,
            sourceTypes = {"jwt", "google-pubsub", "azure-event-grid", "msteams"},
            main = true)
        List<String> issuer,
    @Setting(
            title = "Audience",
            help =
                "The accepted `aud` claims. For Teams, the bot's app id; otherwise the default is the"
                    + " external URL.",
            maxEntries = 64,
            sourceTypes = {"jwt", "google-pubsub", "azure-event-grid", "msteams", "monday"},
            main = true)
        List<String> audience,
    @Setting(
            title = "Account email",
            help =
                "The accepted verified addresses. Required for Pub/Sub: the subscription's service"
                    + " account.",
            maxEntries = 64,
            sourceTypes = {"jwt", "google-pubsub", "azure-event-grid"},
            main = true)
        List<String> email,
    @Setting(
            title = "Required claim",
            help = "A claim and the value that it must have or contain; `*` for any.",
            maxEntries = 64,
            group = "Further token checks")
        Map<String, String> claims,
    @Setting(
            title = "Token header",
            help = "The header with the token; `Bearer` is optional.",
            defaultValue = "Authorization",
            sourceTypes = {"jwt", "google-pubsub", "azure-event-grid"},
            group = "Further token checks")
        @Nullable String header,
    @Setting(
            title = "Token in the body",
            help = "`$` if the body is the token, or the name of its only field.",
            example = "$",
            sourceTypes = "jwt",
            group = "Further token checks")
        @Nullable String body,
    @Setting(
            title = "Body hash claim",
            help = "The claim with the body's SHA-256, if the sender adds one.",
            sourceTypes = {"jwt", "google-pubsub", "azure-event-grid"},
            group = "Further token checks")
        @Nullable String bodyHashClaim,
    @Setting(
            title = "Require an expiry",
            help = "Can be off only if the token is in the body or has its hash.",
            defaultValue = "true",
            sourceTypes = "jwt",
            group = "Further token checks")
        @Nullable Boolean requireExp,
    @Setting(
            title = "Secret format",
            help = "How a shared secret is written.",
            defaultValue = "raw",
            values = {"raw", "hex", "base64"},
            sourceTypes = "jwt",
            group = "Further token checks")
        @Nullable String secretForm) {}
