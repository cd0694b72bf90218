package dev.highwater.cluster.state;

/**
 * What a node offers to the database.
 *
 * @param madeAlone whether the item was created, changed or deleted with {@code wal: local}. The
 *     entry then has the version that the change was based on, with number 0 if there was none
 * @param ofUnsharedSource whether it is a catch URL of a stored source that was never in a cluster
 */
record SharedStateUploadBatch(SharedStateEntry entry, boolean madeAlone, boolean ofUnsharedSource) {
  SharedStateUploadBatch(SharedStateEntry entry, boolean madeAlone) {
    this(entry, madeAlone, false);
  }
}
