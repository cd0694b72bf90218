package dev.highwater.task;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a log reader that has stalled from stopping the threads that log. A write normally returns
 * once it is out, so that a halt loses no line, as it would with an asynchronous appender. After
 * one has taken too long, writes are queued until the reader has caught up, and dropped beyond a
 * bound.
 *
 * <p>Any thread may write, and only {@code highwater-log} writes to the target. The monitor guards
 * all state.
 */
public final class StallTolerantOutput extends OutputStream {
  private static final Duration MAX_WAIT = Duration.ofMillis(250);
  private static final Duration MAX_WAIT_AT_EXIT = Duration.ofSeconds(5);
  private static final int MAX_QUEUED_BYTES = 1 << 20;

  private static volatile @Nullable StallTolerantOutput standard;

  private final PrintStream target;
  private final Duration maxWait;
  private final int maxQueuedBytes;

  /** The first is being written. */
  private final Deque<byte[]> queue = new ArrayDeque<>();

  private long queuedBytes;
  private long dropped;
  private boolean isBehind;

  StallTolerantOutput(PrintStream target, Duration maxWait, int maxQueuedBytes) {
    this.target = target;
    this.maxWait = maxWait;
    this.maxQueuedBytes = maxQueuedBytes;
  }

  /** Call once, for standard output. */
  public static PrintStream around(PrintStream target) {
    var output = new StallTolerantOutput(target, MAX_WAIT, MAX_QUEUED_BYTES);
    standard = output;
    var _ = output.start();
    return new PrintStream(output, false, target.charset());
  }

  /** Gives a reader that is behind a last chance, since the queue ends with the process. */
  public static void flushBeforeExit() {
    StallTolerantOutput output = standard;
    if (output != null) {
      output.awaitEmptyQueue(MAX_WAIT_AT_EXIT);
    }
  }

  Thread start() {
    return Thread.ofPlatform().name("highwater-log").daemon().start(this::drain);
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    if (dropped > 0 || (isBehind && queuedBytes + length > maxQueuedBytes)) {
      dropped++;
      return;
    }
    add(Arrays.copyOfRange(bytes, offset, offset + length));
    if (!isBehind) {
      awaitEmptyQueue(maxWait);
    }
  }

  private void add(byte[] bytes) {
    queue.add(bytes);
    queuedBytes += bytes.length;
    notifyAll();
  }

  /** Threads log their last line after an interrupt, so that does not end the wait. */
  synchronized void awaitEmptyQueue(Duration atMost) {
    boolean wasInterrupted = false;
    long end = System.nanoTime() + atMost.toNanos();
    for (long left = atMost.toNanos();
        !queue.isEmpty() && left > 0;
        left = end - System.nanoTime()) {
      try {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      } catch (InterruptedException e) {
        wasInterrupted = true;
      }
    }
    isBehind = !queue.isEmpty();
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void drain() {
    try {
      while (true) {
        target.writeBytes(awaitFirst());
        target.flush();
        removeFirst();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized byte[] awaitFirst() throws InterruptedException {
    while (queue.isEmpty()) {
      wait();
    }
    return queue.getFirst();
  }

  private synchronized void removeFirst() {
    queuedBytes -= queue.removeFirst().length;
    if (queue.isEmpty() && dropped > 0) {
      add(
          "%d log entries were dropped because standard output was not being read%n"
              .formatted(dropped)
              .getBytes(US_ASCII));
      dropped = 0;
    }
    isBehind &= !queue.isEmpty();
    notifyAll();
  }
}
