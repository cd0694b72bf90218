package dev.highwater.cluster.member;

import java.util.UUID;

/**
 * The result of one join.
 *
 * @param number identifies the member in other tables; may differ in another epoch
 * @param id kept in the data directory
 * @param epoch changes whenever the database is found to have lost a commit
 * @param firstJoin whether the store has never been reconciled, as after {@code wal: local}
 * @param mustUpload whether the database may lack what this store holds
 * @param mustReconcile whether every local hook must be compared, also true after a revocation
 * @param olderThanTombstones whether deletions that the store missed may have been forgotten
 */
public record Membership(
    int number,
    UUID id,
    UUID incarnation,
    UUID epoch,
    boolean firstJoin,
    boolean mustUpload,
    boolean mustReconcile,
    boolean olderThanTombstones) {}
