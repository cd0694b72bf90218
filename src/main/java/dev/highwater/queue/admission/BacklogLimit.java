package dev.highwater.queue.admission;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.SourceRef;
import org.jspecify.annotations.Nullable;

/**
 * Rejects hooks of a source whose pending deliveries or dead letters exceed their row or byte
 * limit. Thread-safe and cheap.
 */
@FunctionalInterface
public interface BacklogLimit {
  BacklogLimit NONE = source -> null;

  /** Returns the reason to reject hooks of this source, or null. */
  @Nullable IngestErrorCode refusal(SourceRef source);

  /** Names the sink and the limit behind the {@link #refusal}, in a sentence for operators. */
  default @Nullable String explain(SourceRef source) {
    return null;
  }
}
