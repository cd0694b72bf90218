package dev.highwater.dispatch;

import dev.highwater.hook.SourceRef;

/**
 * Identifies explicitly removed sinks at startup, so that an interrupted removal can finish.
 * Deliveries for other unconfigured sinks are kept.
 */
@FunctionalInterface
public interface ExplicitSinkRemovals {
  ExplicitSinkRemovals NONE = (source, sink) -> false;

  /** Whether the sink was explicitly removed, not just omitted from the configuration. */
  boolean contains(SourceRef source, String sink);
}
