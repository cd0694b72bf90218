package dev.highwater.sink.rabbitmq;

import static dev.highwater.sink.SinkSettingsBinder.require;
import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The settings of a rabbitmq sink. */
@Setting(
    title = "RabbitMQ",
    help = "Publishes each hook to an exchange or queue that you have declared.")
record RabbitSinkSettings(
    @Setting(
            title = "URL",
            help =
                "Up to 16; the first reachable is used until it fails. The path is the virtual host.",
            kind = Kind.URL,
            example = "amqps://rabbit.example.com/shop",
            maxEntries = 16,
            required = true)
        List<String> url,
    @Setting(title = "Exchange", help = "The default exchange unless set.", main = true)
        String exchange,
    @Setting(title = "Routing key", help = "Without an exchange, the queue's name.", main = true)
        String routingKey,
    @SharedSetting.Username String username,
    @SharedSetting.Password String password,
    @Setting(
            title = "Persistent",
            help = "Publishes with delivery mode 2.",
            defaultValue = "true",
            group = "Connection")
        Boolean persistent,
    @SharedSetting.SslBundle @Nullable String sslBundle,
    @SharedSetting.Timeout Duration timeout)
    implements DeclaredSettings.Checked {
  private static final BrokerUrl.Schemes SCHEMES =
      new BrokerUrl.Schemes("amqp", 5672, "amqps", 5671);

  /** The limit of an AMQP short string. */
  private static final int MAX_NAME_BYTES = 255;

  RabbitSinkSettings {
    // Not declared as defaults, because the form would suggest them.
    username = Objects.requireNonNullElse(username, RabbitConnectionKey.GUEST);
    password = Objects.requireNonNullElse(password, RabbitConnectionKey.GUEST);
  }

  @Override
  public void check() {
    BrokerUrl.parseAll(SCHEMES, url);
    require(
        !exchange.isEmpty() || !routingKey.isEmpty(),
        "exchange is required, or routing-key for a queue of that name");
    require(isShort(exchange), "exchange must be at most 255 bytes");
    require(isShort(routingKey), "routing-key must be at most 255 bytes");
    require(
        sslBundle == null || BrokerUrl.parseAll(SCHEMES, url).getFirst().tls(),
        "ssl-bundle needs an amqps:// url");
  }

  private static boolean isShort(String name) {
    return name.getBytes(UTF_8).length <= MAX_NAME_BYTES;
  }

  RabbitConnectionKey endpoint(EgressPolicy egress, TlsBundles.@Nullable Bundle bundle) {
    List<BrokerUrl> servers = BrokerUrl.parseAll(SCHEMES, url);
    String path = servers.getFirst().path();
    return new RabbitConnectionKey(
        new HostRotation<>(servers),
        path.isEmpty() ? "/" : path,
        username,
        password,
        bundle,
        egress);
  }

  @Override
  public String toString() {
    return DeclaredSettings.toString(this);
  }
}
