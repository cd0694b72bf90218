package dev.highwater.telemetry;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.function.LongSupplier;

/**
 * Tells which of a source's 401s only asked for a password. Many clients send Basic credentials
 * only then, in a second request, so a challenge counts as a rejection only if that does not come.
 * Requests are matched by content, so that one sender's hooks do not excuse another's.
 *
 * <p>Request threads and the notification thread take turns through its monitor.
 */
final class BasicChallenges {

  static final Duration MAX_WAIT = Duration.ofSeconds(10);

  /** Further challenges count as rejections at once. */
  static final int MAX_OPEN = 256;

  /** Some clients leave the body out of the first request. */
  private static final int NO_BODY = Arrays.hashCode(new byte[0]);

  private record Challenge(int targetHash, int bodyHash, long nanos) {}

  private final LongSupplier nanoTime;
  private final Deque<Challenge> open = new ArrayDeque<>();
  private long answered;
  private long rejections;

  BasicChallenges(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Call before the 401 is counted. */
  void sent(String target, byte[] body) {
    int bodyHash = Arrays.hashCode(body);
    synchronized (this) {
      if (open.size() < MAX_OPEN) {
        open.add(new Challenge(target.hashCode(), bodyHash, nanoTime.getAsLong()));
      }
    }
  }

  /** Call for a request with credentials, even wrong ones. */
  void answer(String target, byte[] body) {
    if (openCount() > 0 && !close(target.hashCode(), Arrays.hashCode(body))) {
      var _ = close(target.hashCode(), NO_BODY);
    }
  }

  private synchronized boolean close(int targetHash, int bodyHash) {
    for (Iterator<Challenge> all = open.iterator(); all.hasNext(); ) {
      Challenge challenge = all.next();
      if (challenge.targetHash() == targetHash && challenge.bodyHash() == bodyHash) {
        all.remove();
        answered++;
        return true;
      }
    }
    return false;
  }

  private synchronized int openCount() {
    while (!open.isEmpty()
        && nanoTime.getAsLong() - open.getFirst().nanos() >= MAX_WAIT.toNanos()) {
      open.removeFirst();
    }
    return open.size();
  }

  /**
   * How many of all the source's 401s were rejections. It never falls, although a challenge is
   * noted before its 401.
   */
  synchronized long rejectionsAmong(long refused) {
    rejections = Math.max(rejections, refused - openCount() - answered);
    return rejections;
  }

  synchronized boolean isAnyAnswered() {
    return answered > 0;
  }
}
