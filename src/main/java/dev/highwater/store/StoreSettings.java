package dev.highwater.store;

import dev.highwater.store.encryption.Keyring;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Validated settings of the store. Sizes are in bytes.
 *
 * @param directory the data directory, with the database and its marker files
 * @param minFreeBytes free space below which new hooks are refused; 0 disables the check
 * @param ballastBytes size of a reserve file that is deleted when the disk is full, because a
 *     reopen needs about as much space as the log; 0 for none
 * @param tick interval of the disk check and the tick callbacks
 * @param reopenMinInterval minimum time between an open and the next reopen
 * @param reopenBackoff delay after the first failed reopen; doubles each time
 * @param reopenBackoffMax maximum delay between reopen attempts
 * @param cacheBytes memory for blocks, indexes and filters, including {@code memtableBytes}
 * @param memtableBytes memory for the memtables of all families
 * @param writeBufferBytes memtable size at which a family is flushed
 * @param writeBuffers memtables per family before writes stall
 * @param maxWalBytes log size at which the oldest rows are flushed
 * @param acceptLoss open although acknowledged hooks are missing
 * @param keyring encrypts the secrets in the store
 */
public record StoreSettings(
    Path directory,
    long minFreeBytes,
    long ballastBytes,
    Duration tick,
    Duration reopenMinInterval,
    Duration reopenBackoff,
    Duration reopenBackoffMax,
    long cacheBytes,
    long memtableBytes,
    long writeBufferBytes,
    int writeBuffers,
    long maxWalBytes,
    boolean acceptLoss,
    Keyring keyring) {

  /** The setting that allows opening a store with acknowledged hooks missing. */
  public static final String ACCEPT_LOSS_KEY = "highwater.store.accept-loss";

  private static final long MIB = 1024 * 1024;

  public StoreSettings {
    check(minFreeBytes >= 0, "min-free must not be negative");
    check(
        ballastBytes == 0 || ballastBytes >= maxWalBytes,
        "ballast must be 0 or at least highwater.store.max-wal, or a full disk could not be"
            + " recovered from");
    check(positive(tick), "tick must be longer than 0");
    check(!reopenMinInterval.isNegative(), "reopen-min-interval must not be negative");
    check(positive(reopenBackoff), "reopen-backoff must be longer than 0");
    check(
        reopenBackoffMax.compareTo(reopenBackoff) >= 0,
        "reopen-backoff-max must be at least highwater.store.reopen-backoff");
    check(memtableBytes >= MIB, "memtables must be at least 1 MiB");
    check(cacheBytes >= memtableBytes, "cache must be at least highwater.store.memtables");
    check(writeBufferBytes >= 64 * 1024, "write-buffer must be at least 64 KiB");
    check(writeBuffers >= 2 && writeBuffers <= 16, "write-buffers must be 2 to 16");
    check(maxWalBytes >= MIB, "max-wal must be at least 1 MiB");
  }

  public static StoreSettings defaults(Path directory) {
    return new StoreSettings(
        directory,
        512 * MIB,
        192 * MIB,
        Duration.ofSeconds(1),
        Duration.ofMillis(100),
        Duration.ofMillis(100),
        Duration.ofSeconds(5),
        256 * MIB,
        128 * MIB,
        32 * MIB,
        4,
        128 * MIB,
        false,
        Keyring.NONE);
  }

  /** Returns a copy with other encryption keys. */
  public StoreSettings with(Keyring keys) {
    return new StoreSettings(
        directory,
        minFreeBytes,
        ballastBytes,
        tick,
        reopenMinInterval,
        reopenBackoff,
        reopenBackoffMax,
        cacheBytes,
        memtableBytes,
        writeBufferBytes,
        writeBuffers,
        maxWalBytes,
        acceptLoss,
        keys);
  }

  /**
   * The blob file size. Several must fit in min-free, so that garbage can be collected on a full
   * disk.
   */
  public long blobFileBytes() {
    return minFreeBytes == 0 ? 32 * MIB : Math.clamp(minFreeBytes / 16, MIB, 32 * MIB);
  }

  /**
   * The compaction size limit. Output is written before input is deleted, so it must fit in
   * min-free; running out of space would fence the queue and free nothing.
   */
  public long compactionBytes() {
    return (minFreeBytes == 0 ? 512 * MIB : Math.clamp(minFreeBytes, 64 * MIB, 1024 * MIB)) / 4;
  }

  /** RocksDB's directory. */
  public Path database() {
    return directory.resolve("db");
  }

  /** The file that records the durable seq. */
  public Path durableMark() {
    return directory.resolve("durable.mark");
  }

  /** The file that records which seqs a fence left unacknowledged. */
  public Path fenced() {
    return directory.resolve("FENCED");
  }

  public Path ballast() {
    return directory.resolve("ballast");
  }

  private static boolean positive(Duration duration) {
    return !duration.isNegative() && !duration.isZero();
  }

  private static void check(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException("highwater.store." + message);
    }
  }
}
