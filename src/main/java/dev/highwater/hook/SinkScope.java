package dev.highwater.hook;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The sinks that a selection can reach, whatever else it says.
 *
 * @param tenants those that its caller may see
 * @param sinks by source, the sinks of the destination that it names; null if it names none
 */
public record SinkScope(Tenants tenants, @Nullable Map<SourceRef, Set<String>> sinks) {

  public static final SinkScope ALL = new SinkScope(Tenants.ALL, null);

  public SinkScope limitedTo(Tenants other) {
    return new SinkScope(other, sinks);
  }

  public boolean includes(SourceRef source) {
    return tenants.includes(source.tenant()) && (sinks == null || sinks.containsKey(source));
  }

  public boolean includes(SourceRef source, String sink) {
    return tenants.includes(source.tenant())
        && (sinks == null || sinks.getOrDefault(source, Set.of()).contains(sink));
  }

  /** Each of {@code sinks} as tenant/source/sink, as a parameter of a query. */
  public String @Nullable [] paths() {
    return sinks == null
        ? null
        : sinks.entrySet().stream()
            .flatMap(source -> source.getValue().stream().map(sink -> source.getKey() + "/" + sink))
            .toArray(String[]::new);
  }
}
