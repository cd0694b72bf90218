package dev.highwater.cluster.ownership;

/**
 * What keeps this node's store from being expendable, besides the deliveries it owns. Each count
 * stops at {@value #MAX_COUNT}.
 *
 * @param standby copies kept until another node has fsynced them
 * @param unreplicated hooks that the database does not have yet
 * @param outbox batches of outcomes that the database does not have yet
 */
public record ReplicationBacklog(long standby, long unreplicated, long outbox) {
  public static final int MAX_COUNT = 100_000;
}
