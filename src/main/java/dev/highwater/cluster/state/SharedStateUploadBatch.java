package dev.highwater.cluster.state;

/**
 * What a node offers to the database.
 *
 * @param madeAlone whether the item was created, changed or deleted with {@code wal: local}. The
 *     entry then has the version that the change was based on, with number 0 if there was none
 */
record SharedStateUploadBatch(SharedStateEntry entry, boolean madeAlone) {}
