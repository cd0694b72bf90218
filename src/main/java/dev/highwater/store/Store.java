package dev.highwater.store;

import dev.highwater.store.encryption.Keyring;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The view of {@link StoreService} that other modules use. */
public interface Store {
  /**
   * Takes a handle.
   *
   * @throws StoreUnavailableException while the store is being reopened, or is closed
   */
  StoreHandle acquire() throws StoreUnavailableException;

  /**
   * Sets the listener for failed writes, flushes and syncs. It runs on the failing thread before
   * the exception is thrown, or on {@code highwater-store} for a background failure. Call once,
   * before the first write.
   */
  void onWriteFailure(Consumer<StoreException> listener);

  /**
   * Requests a reopen and returns at once. Handles are refused until it succeeds; it waits for
   * active handles and is retried indefinitely. Overlapping requests reopen once.
   */
  void reopen();

  /**
   * Runs the callback about once a second on the store thread, even while the store is not open.
   * Keep it short, as it delays a reopen.
   */
  void onTick(Runnable callback);

  /** The keys of this store, for copies of its rows. Handles read and write plain text. */
  default Keyring keyring() {
    return Keyring.NONE;
  }

  /** Increases by one at every open. */
  long openCount();

  /** Whether handles are granted. */
  boolean isOpen();

  /** Why the last attempt to reopen failed; null once one has succeeded. */
  default @Nullable String reopenFailure() {
    return null;
  }

  /** Whether handles are refused for good, and not just until a reopen. */
  default boolean isClosed() {
    return false;
  }

  /** False while the disk is too full to accept hooks. */
  boolean hasFreeSpace();

  /** True while free space is so low that expendable data should be deleted early. */
  default boolean isLowOnSpace() {
    return !hasFreeSpace();
  }

  /**
   * The bytes left until {@link #hasFreeSpace} turns false; {@link Long#MAX_VALUE} unless {@link
   * #isLowOnSpace}.
   */
  default long headroomBytes() {
    return isLowOnSpace() ? 0 : Long.MAX_VALUE;
  }

  /** Whether its files were deleted under it. It then has no {@linkplain #hasFreeSpace space}. */
  default boolean isDeleted() {
    return false;
  }

  /** For operators, while {@link #hasFreeSpace} is false. */
  default String describeShortage() {
    return "the disk is nearly full";
  }

  /** The bytes to free before hooks are accepted again; 0 while they are. */
  default long shortageBytes() {
    return 0;
  }
}
