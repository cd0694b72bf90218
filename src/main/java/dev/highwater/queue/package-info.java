/**
 * The write path. One thread assigns seqs and applies groups; one thread makes them durable.
 *
 * <p>While a node serves, every change to the store's rows enters through this module, so that the
 * fence can stop it. Hooks and commands go through {@link WriterService}, which orders them and
 * responds after the fsync. Rows that are safe to lose, such as the outcome of an attempt, go
 * through {@link UnsyncedWriter} on the caller's thread, so that they need not wait for a group.
 *
 * <p>Two kinds of code outside this module write directly, at times when it cannot write:
 *
 * <ul>
 *   <li>{@code ClusterDataDownloader} and {@code LocalStoreRewriter} convert the store of a node
 *       that leaves a cluster. They replace its hooks and renumber them, which a running writer
 *       must never see.
 *   <li>The {@code store} module prepares a database before it grants a handle: {@code StoreFormat}
 *       migrates it, {@code StoreEncryption} records its key, and {@code RestoreTarget} and {@code
 *       RocksEngineFactory} move its counters past seqs that a restore or a damaged log has lost.
 * </ul>
 */
@NullMarked
@ApplicationModule(
    allowedDependencies = {"config", "hook", "store", "store::codec", "store::disk", "task"})
package dev.highwater.queue;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
