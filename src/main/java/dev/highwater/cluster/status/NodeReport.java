package dev.highwater.cluster.status;

/**
 * What only a member itself knows. Stored as JSON, so component names must not change.
 *
 * @param reconciling whether it is still comparing its store with the database
 * @param unreplicated hooks that it has yet to upload
 * @param outbox batches of outcomes that it has yet to upload
 * @param standby copies that it keeps until another member has fsynced them
 */
public record NodeReport(
    boolean draining,
    boolean reconciling,
    long pending,
    long deadLetters,
    long unreplicated,
    long outbox,
    long standby) {
  static final NodeReport EMPTY = new NodeReport(false, false, 0, 0, 0, 0, 0);
}
