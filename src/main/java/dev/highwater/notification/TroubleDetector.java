package dev.highwater.notification;

import java.util.List;

/**
 * Finds trouble in counters that the node keeps anyway. Every bean of this type feeds the list of
 * problems and the notifications. Confined to the notification thread.
 */
@FunctionalInterface
public interface TroubleDetector {
  /**
   * Returns what is wrong now, or was since the previous call. It is called every second and does
   * no I/O, so that it works during an outage; what needs a read is prepared by a task of its own.
   *
   * <p>Measure a duration between two moments, or else between two of the writer's timestamps,
   * which in a cluster follow the database's clock. Times of the wall clock are only for display.
   */
  List<Trouble> detect(Moment now);
}
