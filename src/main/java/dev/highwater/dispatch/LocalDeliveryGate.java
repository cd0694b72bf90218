package dev.highwater.dispatch;

import dev.highwater.hook.Hook;
import dev.highwater.queue.ClockHistory;
import java.util.function.Supplier;

/** The gate of a single node, which holds nothing back. */
public record LocalDeliveryGate(Supplier<ClockHistory> history) implements DeliveryGate {

  /** Above the steps of the wall clock that its history leaves out. */
  private static final long MIN_LATE_MILLIS = 2_000;

  @Override
  public long lateUntil(Hook hook) {
    long arrived = hook.content().arrivedAt();
    ClockHistory steps = history.get();
    long stored = steps.timeOf(hook.at());
    return !steps.wasRepeated(arrived) && stored - arrived > MIN_LATE_MILLIS ? stored : arrived;
  }
}
