package dev.highwater.dispatch;

import dev.highwater.hook.SourceRef;

/**
 * What is left of a sink that is no longer configured.
 *
 * @param kept the pending deliveries that wait for its return
 * @param isShared whether the counts include deliveries that other nodes count too
 */
public record RemovedSink(
    SourceRef source, String sink, long kept, long deadLetters, boolean isShared) {

  public RemovedSink plus(RemovedSink other) {
    return new RemovedSink(
        source,
        sink,
        kept + other.kept,
        deadLetters + other.deadLetters,
        isShared || other.isShared);
  }
}
