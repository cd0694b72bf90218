package dev.highwater.sink.nats;

import static dev.highwater.sink.SinkSettingsBinder.require;

import dev.highwater.config.DeclaredSettings;
import dev.highwater.config.Setting;
import dev.highwater.config.Setting.Kind;
import dev.highwater.sink.BrokerUrl;
import dev.highwater.sink.HostRotation;
import dev.highwater.sink.SharedSetting;
import dev.highwater.sink.TlsBundles;
import dev.highwater.sink.egress.EgressPolicy;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings of a nats sink. */
@Setting(title = "NATS JetStream", help = "Publishes each hook to a stream.")
record NatsSinkSettings(
    @Setting(
            title = "URL",
            help =
                "Up to 16 `nats://` or `tls://` URLs; the first reachable is used until it fails.",
            kind = Kind.URL,
            example = "tls://nats.example.com",
            maxEntries = 16,
            required = true)
        List<String> url,
    @Setting(
            title = "Subject",
            help = "Without wildcards.",
            example = "hooks.orders",
            required = true)
        String subject,
    @SharedSetting.Username @Nullable String username,
    @SharedSetting.Password @Nullable String password,
    @Setting(
            title = "Token",
            help = "Instead of a user name and password.",
            kind = Kind.SECRET,
            group = "Authentication")
        @Nullable String token,
    @Setting(
            title = "Credentials",
            help = "The contents of a credentials file.",
            kind = Kind.SECRET,
            lenient = true,
            multiline = true,
            group = "Authentication")
        @Nullable String credentials,
    @Setting(
            title = "Stream",
            help = "The stream that must store the message; any by default.",
            group = "Connection")
        @Nullable String stream,
    @SharedSetting.SslBundle @Nullable String sslBundle,
    @SharedSetting.Timeout Duration timeout)
    implements DeclaredSettings.Checked {
  private static final BrokerUrl.Schemes SCHEMES = new BrokerUrl.Schemes("nats", 4222, "tls", 4222);

  NatsSinkSettings {
    // An empty environment variable counts as unset.
    username = emptyToNull(username);
    password = emptyToNull(password);
    token = emptyToNull(token);
    credentials = emptyToNull(credentials);
    stream = emptyToNull(stream);
  }

  @Override
  public void check() {
    for (BrokerUrl server : BrokerUrl.parseAll(SCHEMES, url)) {
      require(server.path().isEmpty(), "url must not contain a path");
    }
    require(
        subject.length() <= 256 && subject.matches("[!-)+-=?-~]+"),
        "subject must be up to 256 printable characters without blanks and wildcards");
    require(
        !subject.startsWith(".") && !subject.endsWith(".") && !subject.contains(".."),
        "subject must not contain an empty token");
    require(!subject.startsWith("$"), "subject must not begin with $");
    require(
        stream == null || stream.matches("[!-)+,\\-/0-=?-\\[\\]-~]{1,255}"),
        "stream is not a valid stream name");
    require((username == null) == (password == null), "username and password must be set together");
    int loginMethods =
        (username == null ? 0 : 1) + (token == null ? 0 : 1) + (credentials == null ? 0 : 1);
    require(loginMethods <= 1, "username, token and credentials are mutually exclusive");
    require(
        credentials == null
            || (credentials.contains("BEGIN NATS USER JWT")
                && credentials.contains("BEGIN USER NKEY SEED")),
        "credentials must be the contents of a credentials file, with a JWT and a seed");
    require(
        sslBundle == null || BrokerUrl.parseAll(SCHEMES, url).getFirst().tls(),
        "ssl-bundle needs a tls:// url");
  }

  NatsConnectionKey endpoint(EgressPolicy egress, TlsBundles.@Nullable Bundle bundle) {
    return new NatsConnectionKey(
        new HostRotation<>(BrokerUrl.parseAll(SCHEMES, url)),
        username,
        password,
        token,
        credentials,
        bundle,
        egress);
  }

  private static @Nullable String emptyToNull(@Nullable String text) {
    return text == null || text.isBlank() ? null : text;
  }

  @Override
  public String toString() {
    return DeclaredSettings.toString(this);
  }
}
