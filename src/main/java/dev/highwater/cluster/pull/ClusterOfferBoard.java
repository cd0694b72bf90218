package dev.highwater.cluster.pull;

import dev.highwater.dispatch.Offer;
import dev.highwater.dispatch.OfferBoard;
import dev.highwater.dispatch.OfferEvent;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Passes dispatch's calls to the {@link OfferSynchronizer}, and its events back. Thread-safe. Both
 * queues hold a few entries at most for each offer, and dispatch bounds the offers.
 */
final class ClusterOfferBoard implements OfferBoard {
  enum Action {
    OFFER,
    WITHDRAW,
    REVOKE,
    ABANDON
  }

  record Command(Action action, Offer offer) {}

  private final Queue<Command> commands = new ConcurrentLinkedQueue<>();
  private final Queue<OfferEvent> events = new ConcurrentLinkedQueue<>();
  private volatile Runnable wakeDispatch = () -> {};
  private volatile Runnable wakeSynchronizer = () -> {};

  void onCommand(Runnable wake) {
    wakeSynchronizer = wake;
  }

  @Override
  public void start(Runnable wake) {
    wakeDispatch = wake;
  }

  @Override
  public void offer(Offer offer) {
    post(Action.OFFER, offer);
  }

  @Override
  public void withdraw(Offer offer) {
    post(Action.WITHDRAW, offer);
  }

  @Override
  public void revoke(Offer offer) {
    post(Action.REVOKE, offer);
  }

  @Override
  public void abandon(Offer offer) {
    post(Action.ABANDON, offer);
  }

  private void post(Action action, Offer offer) {
    commands.add(new Command(action, offer));
    wakeSynchronizer.run();
  }

  @Override
  public @Nullable OfferEvent poll() {
    return events.poll();
  }

  @Nullable Command nextCommand() {
    return commands.poll();
  }

  void report(OfferEvent event) {
    events.add(event);
    wakeDispatch.run();
  }
}
