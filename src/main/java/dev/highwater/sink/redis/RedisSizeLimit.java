package dev.highwater.sink.redis;

import static dev.highwater.sink.redis.RedisServerLimits.ALWAYS_ACCEPTED_BYTES;
import static dev.highwater.sink.redis.RedisServerLimits.BUFFER;
import static dev.highwater.sink.redis.RedisServerLimits.BULK;
import static dev.highwater.sink.redis.RedisServerLimits.CLIENTS;

import dev.highwater.sink.DeadlineRunner;
import dev.highwater.sink.DeliveryOutcome;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The largest body that a server takes. A server closes the connection on a larger one, which would
 * fail every command behind it. If the user may not read the limits, a body above the largest so
 * far is therefore tried on a connection of its own, one body at a time. Thread-safe.
 */
final class RedisSizeLimit {
  private static final String THREAD = "highwater-redis-large";

  /** A refusal takes one round trip. */
  private static final Duration REFUSAL_TIMEOUT = Duration.ofSeconds(2);

  private static final int CONFIRMATIONS = 3;

  /** Opens another connection to the same server and database. */
  interface Opener {
    RedisConnection open() throws IOException, InterruptedException;
  }

  /** The server did not take a body, because of its size. */
  static final class RefusedSizeException extends IOException {
    private final transient DeliveryOutcome outcome;

    private RefusedSizeException(DeliveryOutcome outcome) {
      super(outcome.detail());
      this.outcome = outcome;
    }

    DeliveryOutcome outcome() {
      return outcome;
    }
  }

  /** Has neither if the connection was lost. */
  private record Trial(@Nullable RedisReply reply, @Nullable IOException failure) {}

  private final Opener opener;
  private final Semaphore trials = new Semaphore(1, true);
  private volatile RedisServerLimits limits;

  /** Written by the holder of {@link #trials}. */
  private volatile long acceptedBytes;

  private RedisSizeLimit(Opener opener, RedisServerLimits limits) {
    this.opener = opener;
    this.limits = limits;
    this.acceptedBytes = limits.safeBytes();
  }

  static RedisSizeLimit of(RedisConnection connection, Opener opener)
      throws IOException, InterruptedException {
    return new RedisSizeLimit(opener, RedisServerLimits.of(connection));
  }

  /**
   * Runs {@code XADD} on a connection of its own, unless the shared one is safe for the body.
   *
   * @param deadline in {@link System#nanoTime}
   * @return null if nothing was sent, and the caller can use the shared connection
   */
  @Nullable RedisReply appendIfUntried(
      CommandArgs<byte[], byte[]> arguments, int bytes, long deadline)
      throws IOException, InterruptedException, TimeoutException {
    RedisServerLimits known = limits;
    if (known.exceededBy(bytes) != null) {
      known = askAgain(deadline);
      String setting = known.exceededBy(bytes);
      if (setting != null) {
        throw tooLarge(bytes, setting);
      }
    }
    if (bytes <= acceptedBytes || known.areCertain()) {
      return null;
    }
    if (!trials.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      throw new TimeoutException();
    }
    Trial trial;
    try {
      if (bytes <= acceptedBytes) {
        return null;
      }
      trial =
          DeadlineRunner.run(
              THREAD,
              () -> attempt(arguments, bytes),
              Duration.ofNanos(deadline - System.nanoTime()));
      acceptedBytes = trial.reply() instanceof RedisReply.Text ? bytes : acceptedBytes;
    } finally {
      trials.release();
    }
    if (trial.reply() != null) {
      return trial.reply();
    }
    if (trial.failure() != null) {
      throw trial.failure();
    }
    // This takes seconds, for which other large bodies must not wait.
    try {
      throw DeadlineRunner.run(
          THREAD, () -> causeOfLoss(bytes), Duration.ofNanos(deadline - System.nanoTime()));
    } catch (TimeoutException e) {
      throw dropped(bytes);
    }
  }

  /** An operator who has raised a limit expects a redelivery to pass. */
  private RedisServerLimits askAgain(long deadline) throws InterruptedException, TimeoutException {
    RedisServerLimits current =
        DeadlineRunner.run(THREAD, this::limitsNow, Duration.ofNanos(deadline - System.nanoTime()));
    limits = current;
    return current;
  }

  private RedisServerLimits limitsNow() throws InterruptedException {
    try (RedisConnection own = opener.open()) {
      return RedisServerLimits.of(own);
    } catch (IOException _) {
      return limits;
    }
  }

  private Trial attempt(CommandArgs<byte[], byte[]> arguments, int bytes)
      throws InterruptedException {
    try (RedisConnection own = opener.open()) {
      RedisReply reply = own.send(CommandType.XADD, arguments).get();
      return isLengthError(reply) ? new Trial(null, tooLarge(bytes, BULK)) : new Trial(reply, null);
    } catch (ExecutionException lost) {
      return new Trial(null, null);
    } catch (IOException e) {
      return new Trial(null, e);
    }
  }

  /** The server's reset often overtakes its error reply, so ask again without the body. */
  private IOException causeOfLoss(int bytes) throws InterruptedException {
    if (limits.clientsBytes() > 0) {
      // The server rounds a buffer up by as much as a quarter. A smaller body would fit alone.
      return bytes > limits.clientsBytes() / 4 * 3 ? tooLarge(bytes, CLIENTS) : dropped(bytes);
    }
    try (RedisConnection own = opener.open()) {
      RedisReply reply = own.announce(bytes).get(REFUSAL_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
      return isLengthError(reply) ? tooLarge(bytes, BULK) : dropped(bytes);
    } catch (ExecutionException e) {
      return dropped(bytes);
    } catch (TimeoutException lengthIsAllowed) {
      return exceedsBuffer(bytes) ? tooLarge(bytes, BUFFER) : dropped(bytes);
    } catch (IOException e) {
      return e;
    }
  }

  /**
   * A server at its buffer limit sends no error, just like a broken network. But only the limit
   * lets as many bytes pass in pieces, and then ends the connection on a single argument. Repeated,
   * so that a flaky network cannot look the same by chance.
   */
  private boolean exceedsBuffer(int bytes) throws InterruptedException {
    for (int round = 0; round < CONFIRMATIONS; round++) {
      if (!passesOnlyInPieces(bytes)) {
        return false;
      }
    }
    return true;
  }

  private boolean passesOnlyInPieces(int bytes) throws InterruptedException {
    try (RedisConnection own = opener.open()) {
      for (long sent = 0; sent < bytes; sent += ALWAYS_ACCEPTED_BYTES) {
        own.sendFiller(ALWAYS_ACCEPTED_BYTES).get();
      }
      try {
        own.sendFiller(bytes).get();
        return false;
      } catch (ExecutionException lostAgain) {
        return true;
      }
    } catch (ExecutionException | IOException e) {
      return false;
    }
  }

  private static boolean isLengthError(RedisReply reply) {
    return reply instanceof RedisReply.ErrorReply error
        && error.message().contains("invalid bulk length");
  }

  private static IOException tooLarge(int bytes, String setting) {
    return new RefusedSizeException(
        DeliveryOutcome.Permanent.tooLarge(
            "the body of " + bytes + " bytes exceeds the server's " + setting));
  }

  /** Transient, since the cause may be the network. */
  private IOException dropped(int bytes) {
    return new RefusedSizeException(
        DeliveryOutcome.Transient.refusal(
            "connection lost on a body of "
                + bytes
                + " bytes; check the server's "
                + limits.silentSetting()));
  }
}
