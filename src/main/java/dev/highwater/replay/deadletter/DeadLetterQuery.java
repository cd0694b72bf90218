package dev.highwater.replay.deadletter;

import dev.highwater.hook.SinkScope;
import dev.highwater.hook.SourceRef;
import org.jspecify.annotations.Nullable;

/**
 * A filter for listing dead letters. A null name matches all.
 *
 * @param from earliest dead-letter timestamp, inclusive
 * @param to latest dead-letter timestamp, inclusive
 */
public record DeadLetterQuery(
    @Nullable String tenant,
    @Nullable String source,
    @Nullable String sink,
    long from,
    long to,
    SinkScope scope) {
  public static final DeadLetterQuery ALL =
      new DeadLetterQuery(null, null, null, 0, Long.MAX_VALUE - 1);

  public DeadLetterQuery {
    if (from < 0 || to < from || to == Long.MAX_VALUE) {
      throw new IllegalArgumentException(
          "from must not be negative, and to must not be before from");
    }
  }

  public DeadLetterQuery(
      @Nullable String tenant, @Nullable String source, @Nullable String sink, long from, long to) {
    this(tenant, source, sink, from, to, SinkScope.ALL);
  }

  /** Matches all dead letters of one sink. */
  public static DeadLetterQuery of(SourceRef source, String sink) {
    return new DeadLetterQuery(source.tenant(), source.name(), sink, ALL.from, ALL.to);
  }

  /** Returns the only source that can match, or null if several can. */
  @Nullable SourceRef oneSource() {
    return tenant == null || source == null ? null : new SourceRef(tenant, source);
  }

  boolean matches(SourceRef ref, String name) {
    return (tenant == null || tenant.equals(ref.tenant()))
        && (source == null || source.equals(ref.name()))
        && (sink == null || sink.equals(name))
        && scope.includes(ref, name);
  }
}
