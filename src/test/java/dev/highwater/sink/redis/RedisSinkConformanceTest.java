package dev.highwater.sink.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.sink.BrokerConformance;
import dev.highwater.sink.BrokerProxy;
import dev.highwater.sink.ProductionLogLevels;
import dev.highwater.sink.SinkFactory;
import dev.highwater.sink.TestTls;
import dev.highwater.sink.egress.EgressDialer;
import dev.highwater.sink.egress.EgressPolicy;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

@Tag("full")
class RedisSinkConformanceTest extends BrokerConformance {
  @Override
  protected SinkFactory factory(Duration idle) {
    return new RedisSinkFactory(
        source -> EgressPolicy.ANY, TestTls.BUNDLES, EgressDialer.systemDefault("redis"), idle);
  }

  @Override
  protected Receiver receiver() {
    return new RedisReceiver();
  }

  @Override
  protected @Nullable String attribute(ReceivedMessage received, String name) {
    return received.headers().get(name.equals("datacontenttype") ? "content-type" : "ce_" + name);
  }

  private static final class RedisReceiver implements Receiver {
    private static final String LIMIT_SETTING = "proto-max-bulk-len";
    private static final int TEST_LIMIT = 16 * 1024 * 1024;

    private final RedisTestClient server = new RedisTestClient();
    private final BrokerProxy proxy = new BrokerProxy(server.address());
    private final String stream = RedisTestClient.newKey();
    private final String noStream = RedisTestClient.newKey();
    private @Nullable String originalLimit;
    private boolean refusing;

    RedisReceiver() {
      ProductionLogLevels.set();
      server.execute("SET", noStream, "a string", "EX", "600");
    }

    private Map<String, String> settings(String key, Duration timeout) {
      return Map.of(
          "url",
          "redis://127.0.0.1:" + proxy.port(),
          "stream",
          key,
          "timeout",
          timeout.toMillis() + "ms");
    }

    @Override
    public Map<String, String> settings(Duration timeout) {
      return settings(stream, timeout);
    }

    @Override
    public Map<String, String> refusedSettings(Duration timeout) {
      return settings(noStream, timeout);
    }

    @Override
    public Map<String, String> wrongCredentialsSettings(Duration timeout) {
      Map<String, String> settings = new LinkedHashMap<>(settings(timeout));
      settings.put("username", "nobody-of-this-name");
      settings.put("password", "canary-of-a-stranger");
      return settings;
    }

    @Override
    public List<ReceivedMessage> confirmed() {
      return server.entries(stream).stream().map(RedisReceiver::received).toList();
    }

    private static ReceivedMessage received(List<byte[]> fields) {
      Map<String, String> headers = new LinkedHashMap<>();
      byte[] body = null;
      for (int i = 0; i < fields.size(); i += 2) {
        String name = new String(fields.get(i), UTF_8);
        if (name.equals("body")) {
          body = fields.get(i + 1);
        } else {
          headers.put(name, new String(fields.get(i + 1), ISO_8859_1));
        }
      }
      if (body == null) {
        throw new AssertionError("no body beside " + headers);
      }
      return ReceivedMessage.of(headers.get("ce_id"), body, headers);
    }

    @Override
    public int connections() {
      return proxy.connections();
    }

    @Override
    public int tooLargeBody() {
      if (originalLimit == null) {
        originalLimit = server.setting(LIMIT_SETTING);
        server.execute("CONFIG", "SET", LIMIT_SETTING, Integer.toString(TEST_LIMIT));
      }
      return TEST_LIMIT + 1;
    }

    @Override
    public void behave(Behaviour behaviour) {
      proxy.responseMode(
          behaviour == Behaviour.NEVER_RESPOND
              ? BrokerProxy.ResponseMode.SWALLOW
              : BrokerProxy.ResponseMode.PASS);
      proxy.delay(behaviour == Behaviour.CONFIRM_SLOWLY ? Duration.ofMillis(500) : Duration.ZERO);
      boolean refuse = behaviour == Behaviour.REFUSE;
      if (refuse != refusing) {
        server.execute("DEL", stream);
        if (refuse) {
          server.execute("SET", stream, "a string", "EX", "600");
        }
        refusing = refuse;
      }
    }

    @Override
    public BrokerProxy proxy() {
      return proxy;
    }

    @Override
    public void stop() {
      proxy.stop();
    }

    @Override
    public void start() {
      proxy.start();
    }

    @Override
    public void close() {
      proxy.close();
      server.execute("DEL", stream, noStream);
      if (originalLimit != null) {
        server.execute("CONFIG", "SET", LIMIT_SETTING, originalLimit);
      }
      server.close();
    }
  }
}
