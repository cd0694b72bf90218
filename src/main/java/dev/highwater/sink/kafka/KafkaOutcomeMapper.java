package dev.highwater.sink.kafka;

import dev.highwater.net.TlsErrors;
import dev.highwater.sink.DeliveryOutcome;
import java.time.Duration;
import java.util.List;
import javax.security.auth.login.LoginException;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.NotEnoughReplicasAfterAppendException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/**
 * Maps producer results to outcomes. Only an oversized record fails permanently; an operator can
 * fix everything else. Details never quote the broker.
 */
final class KafkaOutcomeMapper {
  private static final String EXPIRED = "not acknowledged in time";

  private final boolean iamLogin;

  KafkaOutcomeMapper(boolean iamLogin) {
    this.iamLogin = iamLogin;
  }

  DeliveryOutcome of(RecordMetadata written) {
    return new DeliveryOutcome.Delivered(
        "partition "
            + written.partition()
            + (written.hasOffset() ? ", offset " + written.offset() : ""));
  }

  DeliveryOutcome timedOut(Duration timeout) {
    return failed("timed out after " + timeout.toMillis() + "ms");
  }

  DeliveryOutcome notReady() {
    return unsent("the producer was not ready within half of the timeout");
  }

  DeliveryOutcome noBroker() {
    return unsent("no broker responded in time; check bootstrap-servers, tls and sasl");
  }

  DeliveryOutcome loginFailedAtOneBroker() {
    return unsent(
        "authentication failed at one of the brokers; check the certificates and the login");
  }

  DeliveryOutcome expired(List<PartitionInfo> partitions, boolean wasThrottled) {
    boolean lacksReplicas =
        partitions.stream().anyMatch(one -> one.inSyncReplicas().length < one.replicas().length);
    return failed(
        EXPIRED
            + (wasThrottled ? "; a broker throttles this client, so check its quota" : "")
            + (lacksReplicas
                ? "; some replicas are out of sync, so check min.insync.replicas"
                : ""));
  }

  DeliveryOutcome bufferFull() {
    return unsent("the sink's share of the producer buffer is full");
  }

  DeliveryOutcome of(@Nullable Throwable cause) {
    return switch (unwrap(cause)) {
      case RecordTooLargeException large ->
          DeliveryOutcome.Permanent.tooLarge("the record is too large");
      // Small records share batches far below the smallest segment, so this one was alone.
      case RecordBatchTooLargeException large ->
          DeliveryOutcome.Permanent.tooLarge("the record is larger than the topic's segment.bytes");
      case SslAuthenticationException tls -> unsent(TlsErrors.describe(tls));
      case UnsupportedSaslMechanismException sasl ->
          unsent("authentication failed: the broker does not offer this sasl mechanism");
      case IllegalSaslStateException sasl ->
          unsent("authentication failed: the listener does not expect sasl");
      case LoginException iam
          when String.valueOf(iam.getMessage()).startsWith(MskTokenHandler.FAILED) ->
          unsent(String.valueOf(iam.getMessage()));
      case AuthenticationException login when iamLogin ->
          unsent(
              "authentication failed: the broker refuses the IAM identity; check region and kafka-cluster:Connect");
      case AuthenticationException login ->
          unsent("authentication failed: the broker refuses the username or password");
      case ConfigException config
          when String.valueOf(config.getMessage()).contains("No resolvable bootstrap") ->
          unsent("unknown host in bootstrap-servers");
      case BootstrapProbe.UnusableServersException servers ->
          unsent(String.valueOf(servers.getMessage()));
      case InvalidRecordException invalid ->
          DeliveryOutcome.Transient.refusal(
              "the topic refuses the record; a compacted topic needs a key");
      case KafkaException other when sharedABatchWithAnInvalidRecord(other) ->
          DeliveryOutcome.Transient.refusal("the topic refuses another record of the same batch");
      case UnsupportedVersionException port ->
          unsent(
              "the server takes no records from this client; it may be a controller, or older than Kafka 2.1");
      case InvalidTimestampException time ->
          unsent("the broker refuses the record's timestamp; check its clock and this node's");
      case TopicAuthorizationException topic -> unsent("not authorized to write to the topic");
      case AuthorizationException other -> unsent("not authorized");
      case NotEnoughReplicasException few -> unsent("too few replicas are in sync");
      case NotEnoughReplicasAfterAppendException few -> failed("too few replicas are in sync");
      case TimeoutException slow when slow.getCause() instanceof UnknownTopicOrPartitionException ->
          unsent("the topic does not exist");
      // The client throws a denial in one waiting thread; the others time out.
      case TimeoutException slow when slow.getCause() instanceof AuthorizationException denial ->
          of(denial);
      case UnknownTopicOrPartitionException unknown -> unsent("the topic does not exist");
      case TimeoutException slow -> failed(EXPIRED);
      case InvalidConfigurationException pem
          when String.valueOf(pem.getMessage()).contains("PEM") ->
          unsent("ca-file or certificate-file does not load, or certificate-password is wrong");
      case null -> failed("failed");
      case Throwable other -> failed(other.getClass().getSimpleName());
    };
  }

  /** The client retries until a record expires, and then does not say what it met. */
  static boolean isExpiry(@Nullable Throwable cause) {
    return cause instanceof TimeoutException && cause.getCause() == null;
  }

  /** The client wraps the cause when it fails to start and once it is in an error state. */
  static @Nullable Throwable unwrap(@Nullable Throwable thrown) {
    Throwable cause = thrown;
    while (cause != null && cause.getClass() == KafkaException.class && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /**
   * Whether the producer must be discarded: it cannot recover, or would retry bad credentials
   * forever.
   */
  static boolean isFatal(@Nullable Throwable cause) {
    return switch (cause) {
      case TopicAuthorizationException topic -> false;
      case AuthenticationException login -> true;
      case AuthorizationException cluster -> true;
      case ProducerFencedException fenced -> true;
      case InvalidProducerEpochException fenced -> true;
      case OutOfOrderSequenceException gap -> true;
      case UnsupportedVersionException old -> true;
      case IllegalStateException closed -> true;
      case KafkaException other ->
          other.getClass() == KafkaException.class && !sharedABatchWithAnInvalidRecord(other);
      case null -> false;
      default -> false;
    };
  }

  /** The client has no class for it. */
  private static boolean sharedABatchWithAnInvalidRecord(KafkaException failure) {
    return String.valueOf(failure.getMessage()).contains("because it was part of a batch");
  }

  private static DeliveryOutcome unsent(String detail) {
    return DeliveryOutcome.Transient.unsent(detail);
  }

  private static DeliveryOutcome failed(String detail) {
    return new DeliveryOutcome.Transient(detail, null);
  }
}
