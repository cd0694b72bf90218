package dev.highwater.pull;

import dev.highwater.dispatch.PullAddress;
import dev.highwater.store.StoreException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the time that a response waits for memory, or takes to load and send, from counting against
 * its leases. Otherwise they could expire, and use attempts, before the consumer has the hooks. A
 * small response that need not wait costs no call of the board. Owned by the request's thread.
 */
final class LeaseTimer {
  private static final Logger log = LoggerFactory.getLogger(LeaseTimer.class);

  static final int LARGE_BYTES = 1 << 20;
  private static final Duration SLOW = Duration.ofMillis(200);
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private final LeaseBoard board;
  private final PullAddress sink;
  private final List<Lease> leases;
  private final Duration duration;
  private final long began = System.nanoTime();
  private boolean isPaused;

  LeaseTimer(LeaseBoard board, PullAddress sink, List<Lease> leases, Duration duration) {
    this.board = board;
    this.sink = sink;
    this.leases = leases;
    this.duration = duration;
  }

  void pauseIfLarge(long bytes) throws StoreException {
    if (bytes > LARGE_BYTES) {
      pause();
    }
  }

  /** Call between steps whose cost is not known beforehand. */
  void pauseIfSlow() throws StoreException {
    if (System.nanoTime() - began > SLOW.toNanos()) {
      pause();
    }
  }

  void pause() throws StoreException {
    if (!isPaused) {
      isPaused = true;
      extend(duration.plus(MAX_PAUSE));
    }
  }

  /** Call before the response ends, or this could shorten the consumer's own extension. */
  void restartIfPaused() {
    if (isPaused) {
      isPaused = false;
      try {
        extend(duration);
      } catch (StoreException e) {
        log.debug("Leases of sink {} last longer than requested: {}", sink, e.getMessage());
      }
    }
  }

  private void extend(Duration time) throws StoreException {
    var _ = board.extend(sink, leases.stream().map(Lease::id).toList(), time);
  }
}
