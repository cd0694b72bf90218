package dev.highwater.operator.peers;

import dev.highwater.hook.SourceRef;
import dev.highwater.store.StoreException;
import java.util.List;
import java.util.Map;

/** Passes an operator's request to probe a circuit breaker to the other nodes. Thread-safe. */
public interface ProbeBroadcaster {
  ProbeBroadcaster NONE = _ -> {};

  /** Takes the sinks by source and name. */
  void broadcast(List<Map.Entry<SourceRef, String>> sinks) throws StoreException;

  default void broadcast(SourceRef source, String sink) throws StoreException {
    broadcast(List.of(Map.entry(source, sink)));
  }
}
