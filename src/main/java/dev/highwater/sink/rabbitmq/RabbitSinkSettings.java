package dev.highwater.sink.rabbitmq;

import static dev.highwater.sink.SinkSettingsBinder.check;
import static dev.highwater.sink.SinkSettingsBinder.checkTimeout;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.sink.BrokerUrl;
import dev.highwater.sink.TlsBundles;
import dev.highwater.sink.egress.EgressPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a rabbitmq sink.
 *
 * @param url 1 to 16 servers of one cluster, as {@code amqp://host[:port][/vhost]} or {@code
 *     amqps://}
 * @param username defaults to {@code guest}
 * @param password defaults to {@code guest}
 * @param exchange empty for the default exchange, which routes by queue name
 * @param routingKey may be empty if the exchange ignores it
 * @param persistent whether messages survive a broker restart
 * @param sslBundle the client certificate and trust store; null for the JVM's trust store alone
 * @param timeout for a whole attempt, including connecting; 100 ms to 10 min
 */
record RabbitSinkSettings(
    List<String> url,
    String username,
    String password,
    String exchange,
    String routingKey,
    Boolean persistent,
    @Nullable String sslBundle,
    Duration timeout) {
  private static final BrokerUrl.Schemes SCHEMES =
      new BrokerUrl.Schemes("amqp", 5672, "amqps", 5671);
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  /** The limit of an AMQP short string. */
  private static final int MAX_NAME_BYTES = 255;

  RabbitSinkSettings {
    url = List.copyOf(Objects.requireNonNullElse(url, List.of()));
    username = Objects.requireNonNullElse(username, RabbitConnectionKey.GUEST);
    password = Objects.requireNonNullElse(password, RabbitConnectionKey.GUEST);
    exchange = Objects.requireNonNullElse(exchange, "");
    routingKey = Objects.requireNonNullElse(routingKey, "");
    persistent = Objects.requireNonNullElse(persistent, true);
    timeout = Objects.requireNonNullElse(timeout, DEFAULT_TIMEOUT);
    BrokerUrl.parseAll(SCHEMES, url);
    check(
        !exchange.isEmpty() || !routingKey.isEmpty(),
        "exchange is required, or routing-key for a queue of that name");
    check(isShort(exchange), "exchange must be at most 255 bytes");
    check(isShort(routingKey), "routing-key must be at most 255 bytes");
    check(
        sslBundle == null || BrokerUrl.parseAll(SCHEMES, url).getFirst().tls(),
        "ssl-bundle needs an amqps:// url");
    checkTimeout(timeout);
  }

  private static boolean isShort(String name) {
    return name.getBytes(UTF_8).length <= MAX_NAME_BYTES;
  }

  RabbitConnectionKey endpoint(EgressPolicy egress, TlsBundles.@Nullable Bundle bundle) {
    List<BrokerUrl> servers = BrokerUrl.parseAll(SCHEMES, url);
    String path = servers.getFirst().path();
    return new RabbitConnectionKey(
        servers, path.isEmpty() ? "/" : path, username, password, bundle, egress);
  }

  /** Omits the credentials. */
  @Override
  public String toString() {
    return "exchange " + exchange + ", routing key " + routingKey;
  }
}
