package dev.highwater.cluster.member;

import dev.highwater.store.StoreException;

/**
 * State that both the database and every node keep, such as tombstones and stored sources. Beans
 * catch up in their {@code @Order} after every join, before any hook is uploaded or claimed and
 * before held deliveries resume.
 */
@FunctionalInterface
public interface ReplicatedState {
  /**
   * Uploads what the database lacks and applies what this node missed. Must be idempotent, and
   * cheap if nothing differs. A failure is retried, but aborts startup unless the database was
   * unreachable or busy.
   */
  void catchUp(Membership membership) throws StoreException;
}
