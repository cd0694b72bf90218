package dev.highwater.cluster.member;

import dev.highwater.queue.command.CommittedWrite;

/** What a member's transaction changes in the local store. */
@FunctionalInterface
public interface LocalWrite extends CommittedWrite {
  LocalWrite NOTHING = group -> {};

  @Override
  default void finished() {}
}
