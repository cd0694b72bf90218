package dev.highwater.dispatch.newest;

import dev.highwater.dispatch.instance.FilterResults;
import dev.highwater.dispatch.instance.FilterResults.Check;
import dev.highwater.dispatch.instance.SinkInstance;
import dev.highwater.dispatch.lane.DeliveryLane;
import dev.highwater.dispatch.transform.ExpressionSink.Effort;
import dev.highwater.hook.Hook;
import dev.highwater.hook.SourceRef;
import dev.highwater.rules.expression.WorkLimitException;
import dev.highwater.store.HookReader;
import dev.highwater.store.ReadBudget;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.UnreadableValueException;
import dev.highwater.task.CostlyWorkPool;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a sink's filter, and reads the {@link HookState}, for {@link NewestJudge}. That can take
 * seconds for a batch, and all lanes share the dispatch thread. So a long run moves to a thread of
 * its own, and only its lane waits.
 *
 * <p>Owned by the dispatch thread. Each sink has at most one such run, which holds no body until it
 * has a thread of the pool, and shares only the queue of finished runs.
 */
public final class FilterRunner {
  private static final Logger log = LoggerFactory.getLogger(FilterRunner.class);

  private record Run(
      DeliveryLane lane, SourceRef source, SinkInstance sink, long seq, FilterResults.Key key) {}

  /** Has no results if it failed. */
  private record Finished(Run run, Map<Check, Object> results) {}

  private final Store store;
  private final Runnable wake;
  private final Queue<Finished> finished = new ConcurrentLinkedQueue<>();

  public FilterRunner(Store store, Runnable wake) {
    this.store = store;
    this.wake = wake;
  }

  /** Whether the hook would be sent, and may supersede others. Throws like {@link #ask}. */
  boolean maySupersede(DeliveryLane lane, SinkInstance sink, Hook hook) throws StoreException {
    return (Boolean) ask(Check.SELECTS, lane, sink, hook) && speaksForItsKey(lane, sink, hook);
  }

  /** See {@link SinkInstance#speaksForItsKey}. Throws like {@link #ask}. */
  boolean speaksForItsKey(DeliveryLane lane, SinkInstance sink, Hook hook) throws StoreException {
    return (Boolean) ask(Check.SPEAKS_FOR_KEY, lane, sink, hook);
  }

  /** Throws like {@link #ask}. */
  HookState stateOf(DeliveryLane lane, SinkInstance sink, Hook hook) throws StoreException {
    return stateOf(lane, new HookState.InBody(sink, hook));
  }

  /** The same for a hook that may be partly read already. */
  HookState stateOf(DeliveryLane lane, HookState.InBody state) throws StoreException {
    return (HookState)
        ask(Check.STATE, lane, state.sink(), state.hook(), () -> read(state, Effort.BRIEF));
  }

  private static Object make(Check check, SinkInstance sink, Hook hook, Effort effort) {
    return switch (check) {
      case SELECTS -> sink.selects(hook, effort);
      case SPEAKS_FOR_KEY -> sink.speaksForItsKey(hook, effort);
      case STATE -> read(new HookState.InBody(sink, hook), effort);
    };
  }

  private static HookState read(HookState.InBody state, Effort effort) {
    if (effort == Effort.FULL) {
      return state.readAll();
    }
    if (state.sink().comparesBodies() && !state.parsed().body().isQuickToRead()) {
      throw new WorkLimitException();
    }
    return state;
  }

  /**
   * Makes a check, or returns the result of its long run.
   *
   * @throws WorkLimitException once a long run has begun; ask again when the lane resumes
   */
  private Object ask(Check check, DeliveryLane lane, SinkInstance sink, Hook hook)
      throws StoreException {
    return ask(check, lane, sink, hook, () -> make(check, sink, hook, Effort.BRIEF));
  }

  private Object ask(
      Check check, DeliveryLane lane, SinkInstance sink, Hook hook, Supplier<Object> briefly)
      throws StoreException {
    var key = new FilterResults.Key(hook.content().id(), check);
    Object known = sink.filterResults().get(key);
    try {
      return known != null ? known : briefly.get();
    } catch (WorkLimitException e) {
      var run = new Run(lane, lane.source(), sink, hook.seq(), key);
      Thread.ofVirtual().name("highwater-filter").start(() -> runInPool(run));
      sink.filterResults().expect();
      throw e;
    }
  }

  /** Resumes the lanes whose runs have finished. */
  public void collect(Consumer<DeliveryLane> changed) {
    for (Finished next = finished.poll(); next != null; next = finished.poll()) {
      FilterResults known = next.run().sink().filterResults();
      FilterResults.Key asked = next.run().key();
      if (next.results().isEmpty()) {
        known.put(asked, null);
      }
      next.results()
          .forEach(
              (check, result) -> known.put(new FilterResults.Key(asked.hook(), check), result));
      changed.accept(next.run().lane());
    }
  }

  private void runInPool(Run run) {
    Map<Check, Object> result = Map.of();
    try {
      result =
          ReadBudget.PROCESS.inBackground(
              () -> CostlyWorkPool.ATTEMPTS.run(run.source(), 0, () -> check(run)));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | OutOfMemoryError e) {
      log.warn("Failed to run the filter of sink {}: {}", run.sink(), e.getClass().getName());
    } finally {
      finished.add(new Finished(run, result));
      wake.run();
    }
  }

  private Map<Check, Object> check(Run run) {
    Hook hook;
    try (var handle = store.acquire()) {
      hook = HookReader.hook(handle, run.seq());
    } catch (StoreException | UnreadableValueException e) {
      log.debug("Cannot read hook {} for its filter: {}", run.key().hook(), e.getMessage());
      return Map.of();
    }
    if (hook == null) {
      return Map.of();
    }
    ReadBudget.requireToParse(hook.content());
    Check asked = run.key().check();
    Object result = make(asked, run.sink(), hook, Effort.FULL);
    // Without debounce few hooks are skipped, so the other check would follow in a run of its own.
    return asked == Check.STATE && !run.sink().newest().debounces()
        ? Map.of(asked, result, Check.SPEAKS_FOR_KEY, run.sink().speaksForItsKey(hook, Effort.FULL))
        : Map.of(asked, result);
  }
}
