package dev.highwater.sink.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.hook.HeaderCharsetConverter;
import dev.highwater.sink.AttemptTimeout;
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
import dev.highwater.sink.egress.EgressResolver;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.protocol.CommandArgs;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * Appends each hook to a Redis stream. It is delivered once the server returns the entry id.
 *
 * <p>The attempt's thread only waits. A timeout retires the shared connection, since a slow server
 * looks the same as a dead one.
 *
 * <p>An attempt waits out a failover within its timeout. Failing at once would open the circuit
 * breaker, whose wait is longer than most failovers.
 */
final class RedisSink implements Sink {
  private static final Pattern ENTRY_ID = Pattern.compile("[0-9]+-[0-9]+");

  private static final Duration FAILOVER_POLL = Duration.ofMillis(500);

  /** The server keeps a buffer of a command's size until its client has been idle for 2 s. */
  private static final Duration BUFFER_LIFETIME = Duration.ofSeconds(3);

  private final FullBrokerClassifier room =
      new FullBrokerClassifier(RedisRefusedException.OUT_OF_MEMORY, System::nanoTime);

  /** Attempts with bodies that are not small. */
  private final AtomicInteger largeInFlight = new AtomicInteger();

  /** The {@link System#nanoTime} until which the server may keep the buffer of such a body. */
  private volatile long largeBufferUntil = System.nanoTime();

  private final SinkFactoryInput spec;
  private final boolean hasFailover;
  private final RedisSinkSettings settings;
  private final SharedConnections<RedisConnectionKey, RedisPrimary>.Membership endpoint;

  RedisSink(
      SinkFactoryInput spec,
      RedisSinkSettings settings,
      boolean hasFailover,
      SharedConnections<RedisConnectionKey, RedisPrimary>.Membership endpoint) {
    this.spec = spec;
    this.hasFailover = hasFailover;
    this.settings = settings;
    this.endpoint = endpoint;
  }

  @Override
  public DeliveryOutcome deliver(DeliveryAttempt attempt) throws InterruptedException {
    CloudEvent event = CloudEvent.of(spec, attempt);
    boolean isLarge = !isSmall(event);
    if (isLarge) {
      largeInFlight.incrementAndGet();
    }
    try {
      return room.classify(appendDespiteFailover(event), event.body().length);
    } finally {
      if (isLarge) {
        largeBufferUntil = System.nanoTime() + BUFFER_LIFETIME.toNanos();
        largeInFlight.decrementAndGet();
      }
    }
  }

  private static boolean isSmall(CloudEvent event) {
    return MessageClass.ofSize(event.body().length) == MessageClass.SMALL;
  }

  private DeliveryOutcome appendDespiteFailover(CloudEvent event) throws InterruptedException {
    Duration timeout = AttemptTimeout.forSize(settings.timeout(), event.body().length);
    long deadline = System.nanoTime() + timeout.toNanos();
    String detail = ConnectionErrors.timedOut(timeout);
    var unanswered = new AtomicInteger();
    for (long pause = 0; ; pause = FAILOVER_POLL.toNanos()) {
      try {
        return append(event, deadline, unanswered);
      } catch (TimeoutException e) {
        return failed(detail).unsentIf(unanswered.get() == 0);
      } catch (RedisSizeLimit.RefusedSizeException e) {
        return e.outcome();
      } catch (IOException e) {
        detail = describe(e);
        // A large command fills the server's memory while it arrives, even if it is then refused.
        boolean isCrowdedOut =
            detail.equals(RedisRefusedException.OUT_OF_MEMORY)
                && isSmall(event)
                && (largeInFlight.get() > 0 || largeBufferUntil - System.nanoTime() > 0);
        if (!(isFailover(e) || isCrowdedOut)
            || deadline - System.nanoTime() <= FAILOVER_POLL.toNanos()) {
          return failed(detail).unsentIf(unanswered.get() == 0);
        }
      }
      LockSupport.parkNanos(pause);
    }
  }

  /** Counts the command in {@code unanswered}, unless it is not sent or the server refuses it. */
  private DeliveryOutcome append(CloudEvent event, long deadline, AtomicInteger unanswered)
      throws IOException, InterruptedException, TimeoutException {
    try (var loan =
        endpoint.borrow(
            MessageClass.ofSize(event.body().length),
            Duration.ofNanos(deadline - System.nanoTime()))) {
      unanswered.incrementAndGet();
      CommandArgs<byte[], byte[]> arguments = arguments(event);
      RedisReply alone =
          loan.connection().sizeLimit().appendIfUntried(arguments, event.body().length, deadline);
      if (alone != null && hasFailover && !loan.connection().isOpen()) {
        // The server may have been replaced meanwhile.
        throw new EOFException();
      }
      CompletableFuture<RedisReply> reply =
          alone == null
              ? loan.connection().append(arguments)
              : CompletableFuture.completedFuture(alone);
      try {
        return outcomeOf(reply.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
      } catch (TimeoutException | ExecutionException e) {
        loan.discard();
        throw e;
      } catch (RedisRefusedException e) {
        unanswered.decrementAndGet();
        if (isFailover(e)) {
          loan.connection().passOver();
          loan.discard();
        } else if (!isSmall(event) && describe(e).equals(RedisRefusedException.OUT_OF_MEMORY)) {
          // That frees its buffer at once.
          loan.discard();
        }
        throw e;
      } finally {
        // Withdraws the command if it has not been written yet.
        reply.cancel(false);
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
    }
  }

  private static DeliveryOutcome outcomeOf(RedisReply reply) throws RedisRefusedException {
    return switch (reply) {
      case RedisReply.Text id ->
          ENTRY_ID.matcher(id.text()).matches()
              ? new DeliveryOutcome.Delivered("appended to the stream")
              : failed("not a valid reply");
      case RedisReply.ErrorReply refusal ->
          throw new RedisRefusedException(
              RedisRefusedException.isUnknownCommand(refusal)
                  ? RedisRefusedException.NO_XADD_COMMAND
                  : refusal.code());
      case RedisReply.Nil none -> failed("the server has appended nothing");
      case RedisReply.ArrayReply array -> failed("not a valid reply");
    };
  }

  /** A single server fails over too, when its name or a proxy moves to the promoted replica. */
  private boolean isFailover(IOException failure) {
    return switch (failure) {
      case RedisRefusedException refused ->
          hasFailover
              ? refused.occursDuringFailover()
              : refused.code().equals(RedisRefusedException.READ_ONLY);
      case EgressResolver.RefusedAddressException refused -> false;
      case SSLException tls -> false;
      case NoPrimaryException several -> isFailover(several.decisive());
      default -> hasFailover;
    };
  }

  private CommandArgs<byte[], byte[]> arguments(CloudEvent event) {
    var arguments =
        new CommandArgs<>(ByteArrayCodec.INSTANCE).add(settings.stream().getBytes(UTF_8));
    if (settings.maxLength() != null) {
      arguments.add("MAXLEN").add("~").add(settings.maxLength().toString());
    }
    arguments.add("*");
    event
        .attributes()
        .forEach((name, value) -> arguments.add("ce_" + name).add(value.getBytes(UTF_8)));
    BiConsumer<String, String> header =
        (name, value) ->
            arguments.add(name.getBytes(UTF_8)).add(HeaderCharsetConverter.bytes(value));
    if (event.contentType() != null) {
      header.accept("content-type", event.contentType());
    }
    event.headers().forEach(header);
    event.trace().forEach(header);
    return arguments.add("body").add(event.body());
  }

  /** Every refusal is transient, since an operator can fix it at the server. */
  static String describe(IOException failure) {
    String detail =
        failure instanceof RedisRefusedException
                || failure instanceof RedisPrimary.UnreachableException
                || failure instanceof NoPrimaryException
            ? failure.getMessage()
            : ConnectionErrors.describeCause(failure);
    return detail == null ? "connection lost" : detail;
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
    endpoint.close();
  }
}
