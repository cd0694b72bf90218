package dev.highwater.sink;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import dev.highwater.hook.HeaderCharsetConverter;
import dev.highwater.hook.Headers;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Additional conformance tests for broker sinks: message metadata and connection sharing. */
public abstract class BrokerConformance extends SinkConformance {
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(30);

  /** Headers that would control some broker if they were forwarded without a prefix. */
  private static final Headers FROM_PROVIDER =
      Headers.of(
          "Content-Type", "application/json; charset=utf-8",
          "X-GitHub-Event", "push",
          "X-Twice", "a",
          "X-Twice", "b",
          "Content-Encoding", "gzip",
          "Nats-Rollup", "all",
          "Nats-Msg-Id", "of-the-provider",
          "Nats-Expected-Stream", "other",
          "CC", "elsewhere",
          "BCC", "elsewhere",
          "Expiration", "1",
          "Priority", "9",
          "Delivery-Mode", "1",
          "Message-Id", "of-the-provider",
          "User-Id", "somebody",
          "X-Delay", "60000",
          "x-match", "any",
          "Authorization", "Bearer canary-token",
          "ce-id", "of-the-provider",
          "ce_id", "of-the-provider",
          "cloudEvents_id", "of-the-provider",
          "cloudEvents:id", "of-the-provider",
          "specversion", "9.9",
          "payload", "of-the-provider",
          "body", "of-the-provider");

  /**
   * Reads a CloudEvents attribute according to the transport's binding, including {@code
   * datacontenttype}; null if absent.
   */
  protected abstract @Nullable String attribute(ReceivedMessage received, String name);

  @Override
  protected @Nullable ReceivedClaim claimIn(ReceivedMessage received) {
    String url = attribute(received, "dataref");
    if (url == null) {
      return null;
    }
    assertThat(received.body()).as("payload of a message with a dataref").isEmpty();
    return new ReceivedClaim(
        url, attribute(received, "highwatersha256"), attribute(received, "highwatersize"));
  }

  @Test
  void sendsCloudEventAttributes() throws Exception {
    ReceivedMessage received = deliverOne(FROM_PROVIDER);
    assertThat(attribute(received, "specversion")).isEqualTo("1.0");
    assertThat(attribute(received, "id")).isEqualTo(TestAttempts.id(1).toString());
    assertThat(attribute(received, "source")).isEqualTo("/tenants/acme/sources/stripe");
    assertThat(attribute(received, "type")).isEqualTo("webhook.github");
    assertThat(attribute(received, "time")).isEqualTo("2026-01-02T03:04:05.678Z");
    assertThat(attribute(received, "datacontenttype")).isEqualTo("application/json; charset=utf-8");
    assertThat(attribute(received, "highwaterattempt")).isEqualTo("1");
    assertThat(attribute(received, "highwaterverified")).isEqualTo("verified");
  }

  @Test
  void prefixesProviderHeaders() throws Exception {
    Map<String, String> headers = inLowerCase(deliverOne(FROM_PROVIDER).headers());
    assertThat(headers)
        .containsEntry("http-x-github-event", "push")
        .containsEntry("http-x-twice", "a, b")
        .containsEntry("http-content-encoding", "gzip")
        .containsEntry("http-nats-rollup", "all")
        .containsEntry("http-cc", "elsewhere");
  }

  @Test
  void sendsTraceHeadersWithoutPrefix() throws Exception {
    String parent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    Headers headers = Headers.of("TraceParent", parent, "tracestate", "a=b");
    assertThat(inLowerCase(deliverOne(headers).headers()))
        .containsEntry("traceparent", parent)
        .containsEntry("tracestate", "a=b")
        .doesNotContainKey("http-traceparent");
  }

  @Test
  void providerHeaderNamesCannotControlTheBroker() throws Exception {
    ReceivedMessage plain = deliverOne(Headers.of("Content-Type", "application/json"));
    ReceivedMessage steered = deliverOne(FROM_PROVIDER);
    Map<String, String> metadata = inLowerCase(steered.headers());
    metadata.keySet().removeIf(name -> name.startsWith(CloudEvent.HEADER_PREFIX));
    assertThat(metadata.keySet()).isEqualTo(inLowerCase(plain.headers()).keySet());
    assertThat(metadata.values()).doesNotContain("of-the-provider", "elsewhere", "9.9");
    assertThat(steered.headers().toString()).doesNotContain("canary-token");
  }

  /**
   * The bytes of a header value, one char each; the value itself where the broker carries bytes.
   */
  protected String decode(String value) {
    return value;
  }

  /** For brokers that carry text. */
  protected static String decodeText(String value) {
    var word = Pattern.compile("=\\?(?:UTF-8|ISO-8859-1)\\?B\\?(.*)\\?=").matcher(value);
    return word.matches() ? fromBase64(word.group(1)) : HeaderCharsetConverter.fromText(value);
  }

  private static String fromBase64(String text) {
    return new String(Base64.getDecoder().decode(text), ISO_8859_1);
  }

  @Override
  protected Map<String, String> sendersHeaders(ReceivedMessage received) {
    Map<String, String> headers = new HashMap<>();
    received
        .headers()
        .forEach((name, value) -> headers.put(name.replaceFirst("^http-", ""), decode(value)));
    fromBase64(headers.getOrDefault("highwater-headers", ""))
        .lines()
        .map(line -> line.split(":", 2))
        .forEach(pair -> headers.put(pair[0], pair[1]));
    return headers;
  }

  @Test
  void providerHeaderValuesCannotControlTheBroker() throws Exception {
    for (String value :
        List.of(
            "Nats-Expected-Stream: other",
            "Nats-Rollup:all",
            "Nats-Msg-Id:same",
            "Nats-Msg-Id:same")) {
      assertThat(sendersHeaders(deliverOne(Headers.of("x-a", value, "content-type", value))))
          .containsEntry("x-a", value);
    }
  }

  @Test
  void aClaimedStructuredEventIsSentInBinaryMode() throws Exception {
    String type = "Application/CloudEvents+json";
    DeliveryAttempt claimed =
        TestAttempts.of(1, "{}".getBytes(UTF_8), Headers.of("Content-Type", type))
            .with(new ClaimCheckReference("https://hooks.example.com/claims/1", "00"));
    try (Sink sink = sink(activeFactory(), activeReceiver().settings(LONG_TIMEOUT))) {
      assertThat(sink.deliver(claimed)).isInstanceOf(DeliveryOutcome.Delivered.class);
    }
    ReceivedMessage received = activeReceiver().confirmed().getFirst();
    assertThat(claimIn(received)).isNotNull();
    assertThat(received.headers())
        .doesNotContainKey("content-type")
        .containsEntry("http-content-type", type)
        .anySatisfy(
            (name, value) -> assertThat(name + "=" + value).endsWith("datacontenttype=" + type));
  }

  @Test
  void sinksWithOneEndpointShareAConnection() throws Exception {
    try (Sink one = sink(activeFactory(), activeReceiver().settings(LONG_TIMEOUT));
        Sink another = sink(activeFactory(), activeReceiver().refusedSettings(LONG_TIMEOUT))) {
      assertThat(one.deliver(TestAttempts.of(1, new byte[1])))
          .isInstanceOf(DeliveryOutcome.Delivered.class);
      assertThat(another.deliver(TestAttempts.of(2, new byte[1])))
          .isNotInstanceOf(DeliveryOutcome.Delivered.class);
      assertThat(one.deliver(TestAttempts.of(3, new byte[1])))
          .isInstanceOf(DeliveryOutcome.Delivered.class);
      assertThat(activeReceiver().connections()).isEqualTo(connectionsPerEndpoint());
    }
  }

  @Test
  void theConnectionStaysUntilTheLastOfItsSinksIsClosed() throws Exception {
    try (Sink one = sink(activeFactory(), activeReceiver().settings(LONG_TIMEOUT))) {
      try (Sink another = sink(activeFactory(), activeReceiver().settings(LONG_TIMEOUT))) {
        assertThat(another.deliver(TestAttempts.of(1, new byte[1])))
            .isInstanceOf(DeliveryOutcome.Delivered.class);
      }
      assertThat(activeReceiver().connections()).isEqualTo(connectionsPerEndpoint());
      assertThat(one.deliver(TestAttempts.of(2, new byte[1])))
          .isInstanceOf(DeliveryOutcome.Delivered.class);
      assertThat(activeReceiver().connections()).isEqualTo(connectionsPerEndpoint());
    }
  }

  /** Relies on every receiver's wrong password starting with {@code canary}. */
  @Test
  void logsNoCredentialsOrHookContentAtAnyLevel() throws Exception {
    var root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    Level before = root.getLevel();
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    root.addAppender(lines);
    root.setLevel(Level.TRACE);
    try {
      deliverOne(Headers.of("Content-Type", "text/canary", "X-Canary", "canary"));
      try (Sink unauthorized =
          sink(activeFactory(), activeReceiver().wrongCredentialsSettings(LONG_TIMEOUT))) {
        assertThat(unauthorized.deliver(TestAttempts.of(9, "canary".getBytes(UTF_8))).detail())
            .doesNotContain("canary");
      }
    } finally {
      root.setLevel(before);
      root.detachAppender(lines);
    }
    List<ILoggingEvent> logged;
    // A client's own thread may still be appending.
    synchronized (lines) {
      logged = List.copyOf(lines.list);
    }
    assertThat(logged)
        .extracting(BrokerConformance::fullText)
        .noneMatch(line -> line.toLowerCase(Locale.ROOT).contains("canary"));
  }

  private static String fullText(ILoggingEvent event) {
    IThrowableProxy thrown = event.getThrowableProxy();
    return event.getLoggerName()
        + " "
        + event.getFormattedMessage()
        + (thrown == null ? "" : ThrowableProxyUtil.asString(thrown));
  }

  /** Some clients need several connections to one broker. */
  protected int connectionsPerEndpoint() {
    return 1;
  }

  private ReceivedMessage deliverOne(Headers headers) throws InterruptedException {
    int before = activeReceiver().confirmed().size();
    try (Sink sink = sink(activeFactory(), activeReceiver().settings(LONG_TIMEOUT))) {
      assertThat(sink.deliver(TestAttempts.of(before + 1, "{}".getBytes(UTF_8), headers)))
          .isInstanceOf(DeliveryOutcome.Delivered.class);
    }
    assertThat(activeReceiver().confirmed()).hasSize(before + 1);
    return activeReceiver().confirmed().get(before);
  }

  private static Map<String, String> inLowerCase(Map<String, String> headers) {
    Map<String, String> lower = new HashMap<>();
    headers.forEach((name, value) -> lower.put(name.toLowerCase(Locale.ROOT), value));
    return lower;
  }
}
