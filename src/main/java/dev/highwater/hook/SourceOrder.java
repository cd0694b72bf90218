package dev.highwater.hook;

import java.util.HashMap;
import java.util.Map;

/**
 * How far a replay has come through the sources of its search. It takes them by name, but leaves
 * one whose sink is paused, and returns to it after the others. Sources are given as tenant/name.
 *
 * @param reached the last source that it has begun in that order, or empty for the first
 * @param waiting the sources that it has left, each with the seq at which it continues
 */
public record SourceOrder(String reached, Map<String, Long> waiting) {

  public static final SourceOrder START = new SourceOrder("", Map.of());

  /** Sorts after every source. */
  public static final String END = "~";

  public SourceOrder {
    waiting = Map.copyOf(waiting);
  }

  /** Returns a copy without seqs, for a job that is {@linkplain ReplayJob#rewound rewound}. */
  SourceOrder rewound() {
    Map<String, Long> next = new HashMap<>(waiting);
    next.replaceAll((_, _) -> 0L);
    return new SourceOrder(reached, next);
  }
}
