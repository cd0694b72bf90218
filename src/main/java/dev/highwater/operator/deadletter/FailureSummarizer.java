package dev.highwater.operator.deadletter;

import dev.highwater.hook.SourceRef;
import dev.highwater.operator.deadletter.FailedHookReader.FailedHook;
import dev.highwater.replay.deadletter.FailedDeliveryReader;
import dev.highwater.replay.deadletter.FailedDeliveryReader.Page;
import dev.highwater.replay.deadletter.FailedDeliveryReader.Position;
import dev.highwater.replay.deadletter.FailedDeliveryReader.Scan;
import dev.highwater.store.StoreException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads what a problem says about a sink's failures. It never looks at a consumer's message. */
record FailureSummarizer(FailedDeliveryReader deliveries, FailedHookReader hooks) {

  /** Dead letters are counted elsewhere, so the newest 1,000 are enough to name their cause. */
  private static final int MAX_DEAD_PAGES = 5;

  /** The hooks that are read for their event types, evenly spread over the failures. */
  private static final int MAX_SAMPLED = 64;

  /** What the deliveries of a group share, apart from the message. */
  record Cause(@Nullable Integer status, String error, @Nullable String eventType) {}

  /**
   * Some failed deliveries of a sink.
   *
   * @param attempts the most failed attempts of any of them
   * @param since see {@link Failure#since}
   * @param cause the most frequent
   */
  record Summary(int count, int attempts, long since, Cause cause, boolean hasOtherCauses) {}

  /** Returns null if there are none. */
  @Nullable Summary read(SourceRef source, String sink, FailureState state) throws StoreException {
    boolean isDead = state == FailureState.DEAD;
    int pages = isDead ? MAX_DEAD_PAGES : FailureGroupService.MAX_PAGES;
    List<Failure> failures = new ArrayList<>();
    Position next = null;
    do {
      Page page = deliveries.page(source, sink, state.toList, next);
      page.deliveries().forEach(delivery -> failures.add(Failure.of(delivery)));
      next = page.next();
    } while (next != null && --pages > 0);
    if (failures.isEmpty()) {
      return null;
    }
    long since = failures.stream().mapToLong(Failure::since).min().orElseThrow();
    if (isDead && next != null) {
      var oldest = deliveries.page(source, sink, Scan.OLDEST_DEAD, null).deliveries();
      since = oldest.isEmpty() ? since : oldest.getFirst().due();
    }
    Map<Cause, Integer> causes = sample(failures);
    return new Summary(
        failures.size(),
        failures.stream().mapToInt(Failure::attempts).max().orElseThrow(),
        since,
        causes.entrySet().stream()
            // Every node must break a tie in the same way.
            .max(
                Map.Entry.<Cause, Integer>comparingByValue()
                    .thenComparing(Map.Entry::getKey, Comparator.comparing(Cause::toString)))
            .orElseThrow()
            .getKey(),
        causes.size() > 1);
  }

  private Map<Cause, Integer> sample(List<Failure> failures) throws StoreException {
    int size = Math.min(MAX_SAMPLED, failures.size());
    List<Failure> sample =
        IntStream.range(0, size).mapToObj(i -> failures.get(i * failures.size() / size)).toList();
    Map<Long, FailedHook> found =
        hooks.read(sample.stream().map(Failure::seq).toList(), null, () -> false);
    Map<Cause, Integer> causes = new HashMap<>();
    for (Failure failure : sample) {
      FailedHook hook = found.get(failure.seq());
      String type = hook == null ? null : hook.sharedType();
      causes.merge(new Cause(failure.status(), failure.error(), type), 1, Integer::sum);
    }
    return causes;
  }
}
