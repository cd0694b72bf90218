package dev.highwater.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("fast")
class BrokerUrlTest {
  private static final BrokerUrl.Schemes SCHEMES =
      new BrokerUrl.Schemes("amqp", 5672, "amqps", 5671);

  @Test
  void appliesDefaultPortAndPath() {
    assertThat(BrokerUrl.parse(SCHEMES, "amqp://a.test"))
        .isEqualTo(new BrokerUrl("a.test", 5672, false, ""));
    assertThat(BrokerUrl.parse(SCHEMES, " AMQPS://a.test:1/some%2Fhost "))
        .isEqualTo(new BrokerUrl("a.test", 1, true, "some/host"));
    assertThat(BrokerUrl.parse(SCHEMES, "amqps://[::1]/"))
        .isEqualTo(new BrokerUrl("[::1]", 5671, true, ""));
  }

  @ParameterizedTest
  @CsvSource({
    "'', url is required",
    "canary host, url is not a URL",
    "http://canary, url must begin with amqp:// or amqps://",
    "canary:5672, url must begin with amqp:// or amqps://",
    "amqp://me:canary@a.test, 'url must not contain a user or password; use the separate settings'",
    "amqp://:can/ary@a.test, 'url must not contain a user or password; use the separate settings'",
    "amqp://me:can^ary@a.test, 'url must not contain a user or password; use the separate settings'",
    "amqp://can_ary!, url has no valid host name",
    "amqp://canary:0, url must have a port of 1 to 65535",
    "amqp://canary:65536, url must have a port of 1 to 65535",
    "amqp://a.test?canary=1, url must not contain a query or fragment"
  })
  void rejectsInvalidUrlWithoutQuotingIt(String url, String message) {
    assertThatThrownBy(() -> BrokerUrl.parse(SCHEMES, url))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(message)
        .hasNoCause();
  }

  @Test
  void urlsMayDifferOnlyInHostAndPort() {
    assertThat(BrokerUrl.parseAll(SCHEMES, List.of("amqp://a.test/x", "amqp://b.test:7/x")))
        .hasSize(2);
    for (List<String> urls :
        List.of(
            List.of("amqp://a.test/x", "amqp://b.test/y"),
            List.of("amqp://a.test", "amqps://b.test"))) {
      assertThatThrownBy(() -> BrokerUrl.parseAll(SCHEMES, urls))
          .hasMessage("url entries may differ only in host and port");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"nats.Nats", "rabbitmq.Rabbit", "redis.Redis"})
  void aBrokerNeedsOneToSixteenUrls(String type) throws ClassNotFoundException {
    var settings =
        Class.forName("dev.highwater.sink." + type + "SinkSettings").asSubclass(Record.class);
    assertThatThrownBy(() -> SinkSettingsBinder.bind(settings, Map.of()))
        .hasMessage("url is required");
    String urls = String.join(",", Collections.nCopies(17, "amqp://a.test"));
    assertThatThrownBy(() -> SinkSettingsBinder.bind(settings, Map.of("url", urls)))
        .hasMessage("url must have at most 16 entries, not 17");
  }

  @ParameterizedTest
  @CsvSource({"a.test", "a.test:5672", "[::1]:5672"})
  void aPathMayHaveAnAtSign(String host) {
    assertThat(BrokerUrl.parse(SCHEMES, "amqp://" + host + "/a:b@c").path()).isEqualTo("a:b@c");
  }
}
