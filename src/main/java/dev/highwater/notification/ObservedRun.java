package dev.highwater.notification;

import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A condition that lasts: the timestamp that identifies it, and when it was first seen. */
record ObservedRun(long stamp, Moment seenAt) {

  /** Continues the known run if it has that start. Null if the condition does not hold. */
  static @Nullable ObservedRun of(OptionalLong since, @Nullable ObservedRun known, Moment now) {
    if (since.isEmpty()) {
      return null;
    }
    return known != null && known.stamp() == since.getAsLong()
        ? known
        : new ObservedRun(since.getAsLong(), now);
  }

  boolean hasLasted(Duration time, Moment now) {
    return !now.isBefore(seenAt.plus(time));
  }
}
