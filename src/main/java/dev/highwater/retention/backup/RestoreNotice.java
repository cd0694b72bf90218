package dev.highwater.retention.backup;

import dev.highwater.store.StoreException;
import dev.highwater.store.StoreSettings;
import dev.highwater.store.disk.CrashSafeFile;
import java.nio.ByteBuffer;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers in {@code restore.mark} what a restore may lack, until an operator dismisses it.
 * Thread-safe.
 */
public final class RestoreNotice {
  private static final Logger log = LoggerFactory.getLogger(RestoreNotice.class);

  private final CrashSafeFile file;
  private volatile @Nullable Restore open;

  /**
   * A restore that nobody has dismissed.
   *
   * @param completeAt what was acknowledged later may be missing; the epoch if everything may be
   */
  public record Restore(Instant completeAt, Instant restoredAt) {}

  /** Reads the file, so create it after the restore. */
  RestoreNotice(StoreSettings settings) {
    this.file = fileIn(settings);
    try {
      byte[] stored = file.read();
      if (stored != null) {
        var times = ByteBuffer.wrap(stored);
        open =
            new Restore(
                Instant.ofEpochMilli(times.getLong()), Instant.ofEpochMilli(times.getLong()));
      }
    } catch (StoreException e) {
      log.warn("Cannot tell what the last restore may lack: {}", e.getMessage());
    }
  }

  private static CrashSafeFile fileIn(StoreSettings settings) {
    return new CrashSafeFile(settings.directory().resolve("restore.mark"));
  }

  static void record(StoreSettings settings, Restore restore) throws StoreException {
    CrashSafeFile file = fileIn(settings);
    // The damage that made the restore necessary may have hit this file too.
    file.delete();
    file.write(
        ByteBuffer.allocate(2 * Long.BYTES)
            .putLong(restore.completeAt().toEpochMilli())
            .putLong(restore.restoredAt().toEpochMilli())
            .array());
  }

  /** Null if there is none. Never blocks. */
  public @Nullable Restore open() {
    return open;
  }

  /** Returns false if there was nothing to dismiss. */
  public synchronized boolean dismiss() throws StoreException {
    if (open == null) {
      return false;
    }
    file.delete();
    open = null;
    return true;
  }
}
