package dev.highwater.sink.sqs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.BrokerConformance;
import dev.highwater.sink.BrokerProxy;
import dev.highwater.sink.BrokerProxy.ResponseMode;
import dev.highwater.sink.CloudEvent;
import dev.highwater.sink.SinkFactory;
import dev.highwater.sink.egress.EgressPolicy;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;
import tools.jackson.databind.json.JsonMapper;

@Tag("full")
class SqsSinkConformanceTest extends BrokerConformance {
  private static @Nullable EmbeddedSqs queues;
  private static int number;

  @BeforeAll
  static void startQueues() {
    queues = new EmbeddedSqs();
  }

  @AfterAll
  static void stopQueues() {
    if (queues != null) {
      queues.close();
    }
  }

  @Override
  protected SinkFactory factory(Duration idle) {
    return new SqsSinkFactory(
        source -> EgressPolicy.ANY, OutboundProxy.NONE, InetAddress::getAllByName, idle);
  }

  @Override
  protected Receiver receiver() {
    return new Queue(requireNonNull(queues), "hooks-" + ++number);
  }

  @Override
  protected @Nullable String attribute(ReceivedMessage received, String name) {
    String attribute =
        received.headers().get(name.equals("datacontenttype") ? "content-type" : "ce_" + name);
    return attribute != null ? attribute : extensions(received).get(name);
  }

  @Override
  protected String decode(String value) {
    return decodeText(value);
  }

  private static Map<String, String> extensions(ReceivedMessage received) {
    return object(received.headers().get(SqsMessageBuilder.EXTENSIONS));
  }

  private static Map<String, String> object(@Nullable String json) {
    Map<String, String> object = new HashMap<>();
    JsonMapper.shared()
        .readTree(json == null ? "{}" : json)
        .properties()
        .forEach(entry -> object.put(entry.getKey(), entry.getValue().asString()));
    return object;
  }

  private static final class Queue implements Receiver {
    private final EmbeddedSqs queues;
    private final BrokerProxy proxy;
    private final String name;
    private final List<ReceivedMessage> received = new ArrayList<>();

    Queue(EmbeddedSqs queues, String name) {
      this.queues = queues;
      this.name = name;
      this.proxy = new BrokerProxy(queues.address());
      queues.create(name, Map.of());
    }

    @Override
    public Map<String, String> settings(Duration timeout) {
      return settings(proxy.port(), name, timeout);
    }

    @Override
    public Map<String, String> refusedSettings(Duration timeout) {
      return settings(proxy.port(), "no-such-queue", timeout);
    }

    /** ElasticMQ accepts any credentials, so this uses a stub that rejects all. */
    @Override
    public Map<String, String> wrongCredentialsSettings(Duration timeout) {
      return settings(queues.rejectingPort(), name, timeout);
    }

    private static Map<String, String> settings(int port, String name, Duration timeout) {
      return Map.of(
          "queue-url",
          "http://127.0.0.1:" + port + "/000000000000/" + name,
          "region",
          "eu-west-1",
          "access-key-id",
          "AKIAIOSFODNN7EXAMPLE",
          "secret-access-key",
          "canary-secret",
          "timeout",
          timeout.toMillis() + "ms");
    }

    /** Grows by a third as base64, and SQS takes 1 MiB. */
    @Override
    public int largestBody() {
      return 700 * 1024;
    }

    @Override
    public int tooLargeBody() {
      return 1024 * 1024;
    }

    @Override
    public List<ReceivedMessage> confirmed() {
      try {
        queues.drain(name).forEach(message -> received.add(received(message)));
      } catch (QueueDoesNotExistException e) {
        // REFUSE deletes the queue.
      }
      return List.copyOf(received);
    }

    private static ReceivedMessage received(EmbeddedSqs.ConsumedMessage message) {
      Map<String, String> headers = new HashMap<>(message.attributes());
      object(headers.get(SqsMessageBuilder.HEADERS))
          .forEach((name, value) -> headers.put(prefixed(name), value));
      return ReceivedMessage.of(
          headers.get("ce_id"),
          bodyOf(message.body(), headers.getOrDefault(SqsMessageBuilder.ENCODING, "")),
          headers);
    }

    /** Trace headers share the JSON object because of the attribute limit. */
    private static String prefixed(String name) {
      return name.startsWith("trace") ? name : CloudEvent.HEADER_PREFIX + name;
    }

    private static byte[] bodyOf(String text, String encoding) {
      return switch (encoding) {
        case "" -> text.getBytes(UTF_8);
        case "base64" -> Base64.getDecoder().decode(text);
        case "empty" -> new byte[0];
        default -> throw new AssertionError("unknown: " + encoding);
      };
    }

    @Override
    public int connections() {
      return proxy.connections();
    }

    @Override
    public void behave(Behaviour behaviour) {
      proxy.delay(Duration.ZERO);
      proxy.responseMode(ResponseMode.PASS);
      switch (behaviour) {
        case CONFIRM -> {}
        case CONFIRM_SLOWLY -> proxy.delay(Duration.ofMillis(500));
        case REFUSE -> queues.delete(name);
        case NEVER_RESPOND -> proxy.responseMode(ResponseMode.SWALLOW);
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
    }
  }
}
