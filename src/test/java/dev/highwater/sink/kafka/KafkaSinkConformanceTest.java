package dev.highwater.sink.kafka;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.BrokerConformance;
import dev.highwater.sink.BrokerProxy;
import dev.highwater.sink.BrokerProxy.ResponseMode;
import dev.highwater.sink.SinkFactory;
import dev.highwater.sink.egress.EgressPolicy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("full")
class KafkaSinkConformanceTest extends BrokerConformance {
  private static @Nullable EmbeddedKafkaCluster cluster;
  private static int topics;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster = new EmbeddedKafkaCluster("SASL_PLAINTEXT", Map.of());
  }

  @AfterAll
  static void stopCluster() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Override
  protected SinkFactory factory(Duration idle) {
    return new KafkaSinkFactory(
        source -> EgressPolicy.ANY, OutboundProxy.NONE, InstantSource.system(), idle);
  }

  @Override
  protected Receiver receiver() throws Exception {
    return new Topic(requireNonNull(cluster), "hooks-" + ++topics);
  }

  @Override
  protected @Nullable String attribute(ReceivedMessage received, String name) {
    return received.headers().get(name.equals("datacontenttype") ? "content-type" : "ce_" + name);
  }

  /** One for bootstrap metadata, and one to the broker. */
  @Override
  protected int connectionsPerEndpoint() {
    return 2;
  }

  private static final class Topic implements Receiver {
    private final EmbeddedKafkaCluster cluster;
    private final String name;
    private final String refusing;
    private boolean stopped;

    Topic(EmbeddedKafkaCluster cluster, String name) throws Exception {
      this.cluster = cluster;
      this.name = name;
      this.refusing = name + "-refusing";
      cluster.createTopic(name, Map.of());
      cluster.createTopic(refusing, Map.of("max.message.bytes", "10"));
      // The previous test's connections may still be closing.
      cluster.proxy().resetConnections();
    }

    private Map<String, String> settings(String topic, Duration timeout, String password) {
      Map<String, String> settings = new HashMap<>();
      settings.put("bootstrap-servers", cluster.bootstrapServer());
      settings.put("topic", topic);
      settings.put("sasl", "plain");
      settings.put("username", EmbeddedKafkaCluster.USER);
      settings.put("password", password);
      settings.put("timeout", timeout.toMillis() + "ms");
      return settings;
    }

    @Override
    public Map<String, String> settings(Duration timeout) {
      return settings(name, timeout, EmbeddedKafkaCluster.PASSWORD);
    }

    @Override
    public Map<String, String> refusedSettings(Duration timeout) {
      return settings(refusing, timeout, EmbeddedKafkaCluster.PASSWORD);
    }

    @Override
    public Map<String, String> wrongCredentialsSettings(Duration timeout) {
      return settings(name, timeout, "canary-wrong");
    }

    /** Above the broker's limit, but below the client's. */
    @Override
    public int tooLargeBody() {
      return 11 * 1024 * 1024;
    }

    @Override
    public List<ReceivedMessage> confirmed() {
      return cluster.records(name).stream().map(Topic::received).toList();
    }

    private static ReceivedMessage received(ConsumerRecord<byte[], byte[]> record) {
      Map<String, String> headers = new HashMap<>();
      for (Header header : record.headers()) {
        headers.put(header.key(), new String(header.value(), ISO_8859_1));
      }
      return ReceivedMessage.of(headers.get("ce_id"), record.value(), headers);
    }

    @Override
    public int connections() {
      return cluster.proxy().connections();
    }

    @Override
    public void behave(Behaviour behaviour) {
      cluster.proxy().delay(Duration.ZERO);
      cluster.proxy().responseMode(ResponseMode.PASS);
      switch (behaviour) {
        case CONFIRM -> {}
        case CONFIRM_SLOWLY -> cluster.proxy().delay(Duration.ofMillis(500));
        case REFUSE -> refuse();
        case NEVER_RESPOND -> cluster.proxy().responseMode(ResponseMode.SWALLOW);
      }
    }

    @Override
    public BrokerProxy proxy() {
      return cluster.proxy();
    }

    private void refuse() {
      try {
        cluster.configure(name, "max.message.bytes", "10");
      } catch (ExecutionException e) {
        throw new IllegalStateException(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void stop() {
      stopped = true;
      cluster.proxy().stop();
    }

    @Override
    public void start() {
      stopped = false;
      cluster.proxy().start();
    }

    @Override
    public void close() {
      behave(Behaviour.CONFIRM);
      proxy().reading(true);
      if (stopped) {
        start();
      }
    }
  }
}
