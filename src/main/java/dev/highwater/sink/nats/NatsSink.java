package dev.highwater.sink.nats;

import dev.highwater.sink.AttemptTimeout;
import dev.highwater.sink.BrokerDedupeId;
import dev.highwater.sink.BrokerFailover;
import dev.highwater.sink.CloudEvent;
import dev.highwater.sink.ConnectionErrors;
import dev.highwater.sink.DeliveryAttempt;
import dev.highwater.sink.DeliveryOutcome;
import dev.highwater.sink.FullBrokerClassifier;
import dev.highwater.sink.MessageClass;
import dev.highwater.sink.SharedConnections;
import dev.highwater.sink.Sink;
import dev.highwater.sink.SinkAttemptBounds;
import dev.highwater.sink.SinkFactoryInput;
import io.nats.client.AuthenticationException;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamStatusException;
import io.nats.client.Message;
import io.nats.client.api.PublishAck;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Publishes each hook to a subject and waits for the JetStream ack. The stream drops a retry within
 * its duplicate window by its {@link BrokerDedupeId}.
 *
 * <p>The attempt's thread only waits. A timeout retires the shared connection, since a slow server
 * looks the same as a dead one.
 */
final class NatsSink implements Sink {
  private static final String NO_ACK =
      "not a JetStream ack; check that no other subscriber of the subject replies";
  private static final String FULL = "the stream is full, or cannot write";
  private static final String NO_STREAM = "no stream matches the subject, or it has no leader";

  /** "JetStream system temporarily unavailable". */
  private static final DeliveryOutcome UNAVAILABLE = refused(10008);

  private final FullBrokerClassifier room = new FullBrokerClassifier(FULL, System::nanoTime);
  private final SinkFactoryInput spec;
  private final NatsSinkSettings settings;
  private final BrokerFailover<NatsConnectionKey, NatsConnection> failover;

  NatsSink(
      SinkFactoryInput spec,
      NatsSinkSettings settings,
      BrokerFailover<NatsConnectionKey, NatsConnection> failover) {
    this.spec = spec;
    this.settings = settings;
    this.failover = failover;
  }

  @Override
  public DeliveryOutcome deliver(DeliveryAttempt attempt) throws InterruptedException {
    CloudEvent event = CloudEvent.of(spec, attempt);
    Duration timeout = AttemptTimeout.forSize(settings.timeout(), event.body().length);
    long deadline = System.nanoTime() + timeout.toNanos();
    boolean isConnected = false;
    try (SharedConnections<NatsConnectionKey, NatsConnection>.Loan loan =
        failover.endpoint().borrow(MessageClass.ofSize(event.body().length), timeout)) {
      isConnected = true;
      Headers headers =
          NatsHeaders.of(event, BrokerDedupeId.forNats(spec.name(), attempt), settings.stream());
      long bytes = (long) headers.serializedLength() + event.body().length;
      if (bytes > loan.connection().maxMessageBytes()) {
        // A redelivery must learn of a limit that was raised.
        loan.discard();
        return DeliveryOutcome.Permanent.tooLarge("larger than the server's max_payload");
      }
      if (!loan.connection().tryKeepBuffer(bytes)) {
        loan.discard();
      }
      DeliveryOutcome outcome = publish(loan, headers, event.body(), deadline);
      boolean mayBeCutOff = outcome.detail().equals(NO_STREAM) || outcome.equals(UNAVAILABLE);
      if (loan.connection().broker().seemsCutOffAfter(outcome, mayBeCutOff)) {
        failover.leave(loan.connection().broker(), loan);
      }
      return room.classify(outcome, event.body().length);
    } catch (TimeoutException e) {
      return failed(ConnectionErrors.timedOut(timeout)).unsentIf(!isConnected);
    } catch (ExecutionException e) {
      return failed(e.getCause()).unsentIf(!isConnected);
    }
  }

  private DeliveryOutcome publish(
      SharedConnections<NatsConnectionKey, NatsConnection>.Loan loan,
      Headers headers,
      byte[] body,
      long deadline)
      throws InterruptedException, TimeoutException {
    CompletableFuture<Message> reply = loan.connection().request(settings.subject(), headers, body);
    try {
      return outcomeOf(reply.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
    } catch (CancellationException e) {
      return failed("connection lost");
    } catch (ExecutionException e) {
      return failed(e.getCause());
    } catch (TimeoutException e) {
      failover.leave(loan.connection().broker(), loan);
      loan.discard();
      throw e;
    } finally {
      reply.cancel(false);
    }
  }

  private static DeliveryOutcome outcomeOf(Message reply) {
    try {
      var ack = new PublishAck(reply);
      // NATS 2.10 notes an id before it stores the message, and keeps it if it then does not.
      if (ack.isDuplicate() && ack.getSeqno() == 0) {
        return DeliveryOutcome.Transient.refusal(
            "the stream knows the id, but has no such message");
      }
      return new DeliveryOutcome.Delivered(
          ack.isDuplicate() ? "acked by the stream as a duplicate" : "acked by the stream");
    } catch (JetStreamApiException e) {
      // Only the text tells this limit from one in bytes, which smaller hooks may still fit.
      return String.valueOf(e.getErrorDescription()).startsWith("maximum messages ")
          ? DeliveryOutcome.Transient.unsent(
              "the stream or the subject holds its maximum number of messages")
          : refused(e.getApiErrorCode());
    } catch (IOException | RuntimeException e) {
      return failed(NO_ACK);
    }
  }

  /** Uses the error code, which is stable, and never repeats the server's text. */
  private static DeliveryOutcome refused(int code) {
    return switch (code) {
      case 10054 ->
          DeliveryOutcome.Permanent.tooLarge("larger than the stream's maximum message size");

      case 10060 -> DeliveryOutcome.Transient.unsent("the subject belongs to another stream");
      // The limit of the account, the server or the stream.
      case 10002, 10023, 10077 -> DeliveryOutcome.Transient.unsent(FULL);
      case 10097 -> new DeliveryOutcome.Permanent("the headers exceed the stream's limit");
      default -> failed(code > 0 ? "refused by the stream (error " + code + ")" : NO_ACK);
    };
  }

  private static DeliveryOutcome failed(@Nullable Throwable cause) {
    return switch (cause) {
      case Error error -> throw error;
      case JetStreamStatusException noResponders -> DeliveryOutcome.Transient.unsent(NO_STREAM);
      case AuthenticationException refused -> failed("the server refuses the credentials");
      case NatsErrorListener.ForbiddenException forbidden ->
          DeliveryOutcome.Transient.unsent("the user may not " + forbidden.action());
      case NatsErrorListener.ExplainedException explained ->
          failed(String.valueOf(explained.getMessage()));
      case null -> failed("connection lost");
      default -> {
        String detail = ConnectionErrors.describeCause(cause);
        yield failed(detail == null ? "cannot connect" : detail);
      }
    };
  }

  private static DeliveryOutcome failed(String detail) {
    return new DeliveryOutcome.Transient(detail, null);
  }

  @Override
  public SinkAttemptBounds bounds() {
    return SinkAttemptBounds.of(settings.timeout());
  }

  @Override
  public void close() {
    failover.close();
  }
}
