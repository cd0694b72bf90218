package dev.highwater.sink.redis;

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
 * Keeps a body that the server may not take off the shared connection. A server closes the
 * connection on such a body, which would fail every command behind it. Unless the server's limits
 * settle the matter, a body above the largest so far gets a connection of its own, one body at a
 * time. Thread-safe.
 */
final class RedisSizeLimit {
  private static final String THREAD = "highwater-redis-large";

  /** Opens another connection to the same server and database. */
  interface Opener {
    RedisConnection open() throws IOException, InterruptedException;
  }

  /** The server did not take a large body. */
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
    if (trial.failure() != null) {
      throw trial.failure();
    }
    return trial.reply();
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
      return isLengthError(reply) ? new Trial(null, dropped(bytes)) : new Trial(reply, null);
    } catch (ExecutionException lost) {
      return new Trial(null, dropped(bytes));
    } catch (IOException e) {
      return new Trial(null, e);
    }
  }

  /** The server's reset often overtakes this reply, so both count as the same failure. */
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
                + limits.suspectSettings()));
  }
}
