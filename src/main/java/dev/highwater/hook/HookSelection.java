package dev.highwater.hook;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects the hooks to replay.
 *
 * @param was the outcomes to include; at least one
 * @param filter header and body conditions in sink-filter syntax; empty matches all
 * @param search null for a job that every release can run
 */
public record HookSelection(
    Set<PriorOutcome> was, Map<String, String> filter, @Nullable JobSearch search) {

  /** Everything that went to the sink. */
  public static final HookSelection DEFAULT =
      new HookSelection(Set.of(PriorOutcome.DELIVERED, PriorOutcome.DEAD), Map.of());

  public HookSelection {
    if (was.isEmpty()) {
      throw new IllegalArgumentException("at least one delivery outcome must be selected");
    }
    was = Set.copyOf(was);
    filter = Map.copyOf(filter);
  }

  public HookSelection(Set<PriorOutcome> was, Map<String, String> filter) {
    this(was, filter, null);
  }

  HookSelection with(JobSearch other) {
    return new HookSelection(was, filter, other);
  }

  /** Whether the job adds deliveries, and so needs its sinks and waits for them. */
  public boolean sends() {
    return search == null || search.action() == ReplayJob.Action.REPLAY;
  }

  /** Whether selecting runs its own filter or those of the sinks. */
  public boolean needsBodies() {
    return !filter.isEmpty() || was.contains(PriorOutcome.FILTERED);
  }
}
