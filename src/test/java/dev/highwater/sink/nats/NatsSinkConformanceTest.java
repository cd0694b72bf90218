package dev.highwater.sink.nats;

import dev.highwater.sink.BrokerConformance;
import dev.highwater.sink.BrokerProxy;
import dev.highwater.sink.SinkFactory;
import dev.highwater.sink.TestBroker;
import dev.highwater.sink.TestTls;
import dev.highwater.sink.egress.EgressDialer;
import dev.highwater.sink.egress.EgressPolicy;
import io.nats.client.JetStreamApiException;
import io.nats.client.api.MessageInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

@Tag("full")
class NatsSinkConformanceTest extends BrokerConformance {
  @Override
  protected SinkFactory factory(Duration idle) {
    return new NatsSinkFactory(
        source -> EgressPolicy.ANY, TestTls.BUNDLES, EgressDialer.systemDefault("nats"), idle);
  }

  @Override
  protected Receiver receiver() throws Exception {
    return new NatsReceiver();
  }

  @Override
  protected @Nullable String attribute(ReceivedMessage received, String name) {
    String value = received.headers().get("ce-" + name);
    return value == null ? null : URI.create("#" + value).getFragment();
  }

  @Override
  protected String decode(String value) {
    return decodeText(value);
  }

  private static final class NatsReceiver implements Receiver {
    /** For the headers. */
    private static final int MARGIN = 8 * 1024;

    private final NatsTestClient server = new NatsTestClient();
    private final BrokerProxy proxy = new BrokerProxy(server.address());
    private final String stream = NatsTestClient.newName();
    private final String subject = stream + ".hooks";

    NatsReceiver() throws Exception {
      server.addStream(stream, subject);
    }

    private Map<String, String> settings(String to, Duration timeout) {
      return Map.of(
          "url",
          "nats://127.0.0.1:" + proxy.port(),
          "username",
          NatsTestClient.USER,
          "password",
          NatsTestClient.USER,
          "subject",
          to,
          "timeout",
          timeout.toMillis() + "ms");
    }

    @Override
    public Map<String, String> settings(Duration timeout) {
      return settings(subject, timeout);
    }

    @Override
    public Map<String, String> refusedSettings(Duration timeout) {
      return settings(stream + ".nobody", timeout);
    }

    @Override
    public Map<String, String> wrongCredentialsSettings(Duration timeout) {
      try {
        if (!server.asksForCredentials()) {
          TestBroker.missing("The local NATS server does not require credentials.");
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      Map<String, String> settings = new HashMap<>(settings(timeout));
      settings.put("password", "canary-of-a-stranger");
      return settings;
    }

    @Override
    public List<ReceivedMessage> confirmed() {
      try {
        return server.messages(stream).stream().map(NatsReceiver::received).toList();
      } catch (IOException | JetStreamApiException e) {
        throw new IllegalStateException(e);
      }
    }

    private static ReceivedMessage received(MessageInfo message) {
      Map<String, String> headers = new HashMap<>();
      Objects.requireNonNull(message.getHeaders())
          .forEach((name, values) -> headers.put(name, String.join("|", values)));
      byte[] body = message.getData();
      return ReceivedMessage.of(
          headers.get("Nats-Msg-Id"), body == null ? new byte[0] : body, headers);
    }

    @Override
    public int connections() {
      return proxy.connections();
    }

    @Override
    public int largestBody() {
      return server.maxPayload() - MARGIN;
    }

    @Override
    public int tooLargeBody() {
      return server.maxPayload() + 1;
    }

    @Override
    public void behave(Behaviour behaviour) {
      proxy.responseMode(
          behaviour == Behaviour.NEVER_RESPOND
              ? BrokerProxy.ResponseMode.SWALLOW
              : BrokerProxy.ResponseMode.PASS);
      proxy.delay(behaviour == Behaviour.CONFIRM_SLOWLY ? Duration.ofMillis(500) : Duration.ZERO);
      try {
        server.setSubject(stream, behaviour == Behaviour.REFUSE ? stream + ".elsewhere" : subject);
      } catch (IOException | JetStreamApiException e) {
        throw new IllegalStateException(e);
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
      try {
        server.close();
      } catch (IOException | JetStreamApiException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
