package dev.highwater.boot;

import dev.highwater.dispatch.DeliveryGate;
import dev.highwater.dispatch.Dispatcher;
import dev.highwater.dispatch.ExplicitSinkRemovals;
import dev.highwater.source.LiveMemberCount;
import dev.highwater.store.StoreException;
import java.time.Duration;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the dispatcher after the write path and before intake, so that its backlog counts are
 * exact. {@link GracefulShutdownLifecycle} stops it before the web server drains.
 */
final class DispatchLifecycle implements SmartLifecycle {
  /** Between the write path and the web server. */
  static final int PHASE = DEFAULT_PHASE - 3072;

  private final Dispatcher dispatcher;
  private final ExplicitSinkRemovals removed;
  private final DeliveryGate gate;
  private final LiveMemberCount members;
  private final Duration stopTimeout;

  DispatchLifecycle(
      Dispatcher dispatcher,
      ExplicitSinkRemovals removed,
      DeliveryGate gate,
      LiveMemberCount members,
      Duration stopTimeout) {
    this.dispatcher = dispatcher;
    this.removed = removed;
    this.gate = gate;
    this.members = members;
    this.stopTimeout = stopTimeout;
  }

  @Override
  public void start() {
    try {
      dispatcher.start(removed, gate, members);
    } catch (StoreException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  @Override
  public void stop() {
    dispatcher.stop(stopTimeout);
  }

  @Override
  public boolean isRunning() {
    return dispatcher.isRunning();
  }

  /** Cannot be restarted. */
  @Override
  public boolean isPauseable() {
    return false;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
