package dev.highwater.cluster.intake;

import java.util.concurrent.TimeUnit;

/**
 * Delays a small group that follows a large one. Senders that wait for their responses otherwise
 * settle into alternating groups of nearly all and nearly none, and the small ones each cost a
 * whole commit. Steady or light traffic does not wait. Confined to the replicator thread; times are
 * monotonic nanoseconds.
 */
final class ReplicationLinger {
  static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

  /** After a smaller group the database has time to spare. */
  private static final int MIN_LARGE_GROUP = 16;

  private int wanted;
  private long until;

  void groupEnded(int size, long began, long ended) {
    wanted = size < MIN_LARGE_GROUP ? 0 : size / 2;
    until = ended + Math.min((ended - began) / 2, MAX_NANOS);
  }

  boolean shouldWait(int queued, long now) {
    return queued < wanted && now - until < 0;
  }
}
