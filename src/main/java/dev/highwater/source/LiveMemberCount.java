package dev.highwater.source;

/** How many nodes share the rate limits and each sink's concurrency. Must not block. */
public interface LiveMemberCount {

  /** For {@code wal: local}. */
  LiveMemberCount ONE = () -> 1;

  /** Returns at least 1. */
  int get();
}
