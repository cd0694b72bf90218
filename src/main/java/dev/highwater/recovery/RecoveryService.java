package dev.highwater.recovery;

import dev.highwater.config.HeapShares;
import dev.highwater.hook.SourceRef;
import dev.highwater.recovery.RecoveryStore.CheckRequest;
import dev.highwater.sink.ProviderApiClient;
import dev.highwater.source.RecoverySettings;
import dev.highwater.source.Source;
import dev.highwater.source.SourceChangeListener;
import dev.highwater.source.SourceDirectory;
import dev.highwater.store.LossMarkFile.Loss;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.RecoveryRequestValue;
import dev.highwater.task.MonitoredTask;
import dev.highwater.task.TaskStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one worker for each source with {@code recovery}. Its monitor guards the maps and flags.
 */
public final class RecoveryService implements SourceChangeListener, MonitoredTask {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

  private final Supplier<RecoveryStore> store;
  private final Supplier<EventHookLookup> hooks;
  private final Supplier<ProviderApiClient.Factory> clients;
  private final Supplier<RecoveryStats.Listener> meters;
  private final InstantSource clock;
  private final Map<SourceRef, Running> running = new HashMap<>();

  /** Stopped workers that may still be in a call. */
  private final Map<SourceRef, CountDownLatch> ending = new HashMap<>();

  /** Changes before the start. Listeners hear of them before the directory does. */
  private final Map<SourceRef, Source> early = new HashMap<>();

  private final RecoveryBudget budget = new RecoveryBudget(HeapShares.PROCESS.heapBytes());

  private @Nullable Loss loss;
  private boolean started;
  private boolean stopped;

  private record Running(RecoveryWorker worker, RecoveryStats stats, Runnable removeMeters) {}

  RecoveryService(
      Supplier<RecoveryStore> store,
      Supplier<EventHookLookup> hooks,
      Supplier<ProviderApiClient.Factory> clients,
      Supplier<RecoveryStats.Listener> meters,
      InstantSource clock) {
    this.store = store;
    this.hooks = hooks;
    this.clients = clients;
    this.meters = meters;
    this.clock = clock;
  }

  public RecoveryStatus status(SourceRef source, RecoverySettings settings) throws StoreException {
    return RecoveryStatus.load(store.get(), source, settings);
  }

  /** In a cluster, the member that works on the source. */
  public @Nullable String runner(SourceRef source) throws StoreException {
    return store.get().runner(source);
  }

  /** Replaces the source's request for a job, and returns once that is durable. */
  public void submit(SourceRef source, RecoveryRequestValue request) throws StoreException {
    store.get().save(source, RecoveryStore.Row.REQUEST, request.encode());
    wake(source);
  }

  /**
   * Asks for a check without waiting for it. With {@code retry}, abandoned deliveries are requested
   * again.
   */
  public void checkNow(SourceRef source, boolean retry) throws StoreException {
    store.get().request(source, retry ? CheckRequest.CHECK_AND_RETRY : CheckRequest.CHECK);
    wake(source);
  }

  /**
   * Dismisses what is given up on, left missing by a job or unlisted. Returns once that is durable.
   */
  public void dismiss(SourceRef source) throws StoreException {
    store.get().save(source, RecoveryStore.Row.DISMISSAL, HookKeyCodec.number(clock.millis()));
    wake(source);
  }

  private synchronized void wake(SourceRef source) {
    Running current = running.get(source);
    if (current != null) {
      current.worker().wake();
    }
  }

  /** This node's figures for each source that has recovery. */
  public synchronized Map<SourceRef, RecoveryStats> stats() {
    Map<SourceRef, RecoveryStats> stats = new HashMap<>();
    running.forEach((source, current) -> stats.put(source, current.stats()));
    return stats;
  }

  /** That of a worker that is failing, if there is one. */
  @Override
  public synchronized TaskStatus taskStatus() {
    return running.values().stream()
        .map(current -> current.worker().taskStatus())
        .filter(TaskStatus::isFailing)
        .findFirst()
        .orElseGet(() -> new TaskStatus("recovery"));
  }

  synchronized void start(SourceDirectory sources, @Nullable Loss latestLoss) {
    loss = latestLoss;
    started = true;
    sources.all().forEach(source -> early.putIfAbsent(source.ref(), source));
    List.copyOf(early.values()).forEach(this::changed);
    early.clear();
  }

  @Override
  public synchronized void changed(Source source) {
    RecoverySettings settings = source.recovery();
    if (!started) {
      early.put(source.ref(), source);
    } else if (settings == null) {
      removed(source.ref(), false);
    } else if (!stopped) {
      replaceWorker(source.ref(), settings);
    }
  }

  private void replaceWorker(SourceRef source, RecoverySettings settings) {
    Running previous = running.get(source);
    if (previous != null) {
      if (previous.worker().settings().equals(settings)) {
        return;
      }
      retire(source, previous.worker(), false);
    }
    RecoveryStats stats = previous == null ? new RecoveryStats() : previous.stats();
    var worker =
        new RecoveryWorker(
            store.get(),
            new ReceivedEvents(store.get(), hooks.get(), source, settings),
            clients.get(),
            stats,
            loss,
            budget,
            clock);
    running.put(
        source,
        new Running(
            worker,
            stats,
            previous == null ? meters.get().started(source, stats) : previous.removeMeters()));
    budget.shareAmong(running.size());
    worker.start(ending.getOrDefault(source, new CountDownLatch(0)));
  }

  @Override
  public synchronized void removed(SourceRef source, boolean lastOfTenant) {
    early.remove(source);
    Running previous = running.remove(source);
    budget.shareAmong(running.size());
    if (previous != null) {
      previous.removeMeters().run();
      retire(source, previous.worker(), true);
    }
  }

  private void retire(SourceRef source, RecoveryWorker worker, boolean deleteState) {
    worker.stop(deleteState);
    ending.values().removeIf(ended -> ended.getCount() == 0);
    ending.put(source, worker.ended());
  }

  /** Stops asking for redeliveries, which a stopping node could not receive. */
  synchronized void stop() {
    stopped = true;
    running.forEach((source, current) -> retire(source, current.worker(), false));
    running.clear();
  }

  /** Gives the workers a moment to save their state. */
  void awaitStop() throws InterruptedException {
    List<CountDownLatch> workers;
    synchronized (this) {
      workers = List.copyOf(ending.values());
      ending.clear();
    }
    long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
    for (CountDownLatch ended : workers) {
      var _ = ended.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
  }
}
