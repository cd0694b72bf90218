package dev.highwater.store;

import dev.highwater.body.DecodingBounds;
import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import dev.highwater.hook.Hook;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The heap that bodies may take outside intake and dispatch. A process has one heap, so it has one
 * budget.
 *
 * <p>A request or background step opens a {@link ReadAccount} on its thread. The store and the
 * cluster's tables charge that account before they load a body, so a new reader is covered without
 * knowing it. Threads without an account, such as the writer, are not charged. An account holds the
 * largest amount that it was asked for, because readers take one body or one batch at a time.
 *
 * <p>A charge never waits, since its thread may hold a handle, a connection or a lock that intake
 * needs. It throws instead. {@link #retrying} catches that when the work has let go of everything,
 * waits for the memory and runs the work again. Nobody waits while holding memory, so there is no
 * deadlock.
 *
 * <p>Thread-safe.
 */
public final class ReadBudget {

  public static final ReadBudget PROCESS = new ReadBudget(HeapShares.PROCESS.of(Use.READ_BODIES));

  /** Not charged: the number of threads bounds such reads, and they should never wait. */
  static final long FREE_BYTES = 1 << 20;

  /** A row as stored, decrypted and decoded. Of a large row, only the last is on the heap. */
  private static final int COPIES_TO_READ = 3;

  /** The body, its row encoded and encrypted, and the batch or statement that carries each. */
  private static final int COPIES_TO_WRITE = 6;

  /** How long a caller waits before it gets 503. */
  public static final Duration CALLER_WAIT = Duration.ofSeconds(5);

  /** Apart, so that a large body at the head of the queue does not hold up small ones. */
  private final ReadPool small;

  private final ReadPool large;

  /** Work that can be run again after it was cut short at any read. */
  @FunctionalInterface
  public interface Work<T extends @Nullable Object, E extends Exception> {
    T run() throws E;
  }

  public ReadBudget(long bytes) {
    small = new ReadPool(bytes / 8);
    large = new ReadPool(bytes - bytes / 8);
  }

  ReadPool poolFor(long bytes) {
    return bytes <= small.capacity() ? small : large;
  }

  /** Opens this thread's account for a request. */
  public ReadAccount open(Duration maxWait) {
    return new ReadAccount(this, maxWait.toNanos(), false);
  }

  /** Runs a step in an account of its own, which waits ahead of requests and without a limit. */
  public <T extends @Nullable Object, E extends Exception> T inBackground(Work<T, E> step)
      throws E {
    try (var account = new ReadAccount(this, Long.MAX_VALUE, true)) {
      return account.retrying(step);
    }
  }

  /** Runs a step in this thread's account, or in the background if the thread has none. */
  public <T extends @Nullable Object, E extends Exception> T inAnyAccount(Work<T, E> step)
      throws E {
    return ReadAccount.current() == null ? inBackground(step) : step.run();
  }

  /** What large readers can hold together. */
  public long capacity() {
    return large.capacity();
  }

  public long usedBytes() {
    return small.used() + large.used();
  }

  /** The number of readers that wait for memory. */
  public int waiting() {
    return small.waiting() + large.waiting();
  }

  /**
   * Runs work that loads bodies, and runs it again after waiting if memory was short. The caller
   * must hold no body, handle, transaction or lock. If calls are nested, the outermost one waits.
   *
   * @throws ReadBudgetExceededException if the account's time to wait is over
   */
  public static <T extends @Nullable Object, E extends Exception> T retrying(Work<T, E> work)
      throws E {
    ReadAccount account = ReadAccount.current();
    return account == null ? work.run() : account.retrying(work);
  }

  /** Like {@link #retrying}, for a result that holds no body: the memory is then returned. */
  public static <T extends @Nullable Object, E extends Exception> T briefly(Work<T, E> work)
      throws E {
    T result = retrying(work);
    keepOnly(0);
    return result;
  }

  /** Makes work charge this thread's account on another thread. This one must wait for it. */
  public static <T extends @Nullable Object, E extends Exception> Work<T, E> onBehalf(
      Work<T, E> work) {
    ReadAccount account = ReadAccount.current();
    return account == null ? work : () -> account.runAttached(work);
  }

  /**
   * Reserves that many bytes in all. More than the budget is granted to one reader at a time.
   *
   * @throws ReadBudgetExceededException if they are not free now
   */
  public static void require(long bytes) {
    withAccount(account -> account.require(bytes));
  }

  /** Reserves what loading a stored row takes. */
  public static void requireToRead(long rowBytes) {
    require(bytesToRead(rowBytes));
  }

  /** Whether loading that much is not charged, and so never waits. */
  public static boolean isFreeToRead(long rowBytes) {
    return bytesToRead(rowBytes) <= FREE_BYTES;
  }

  public static long bytesToRead(long rowBytes) {
    return COPIES_TO_READ * rowBytes;
  }

  /** Reserves what loading bodies and storing them elsewhere takes. */
  public static void requireToWrite(long bodyBytes) {
    require(bytesToWrite(bodyBytes));
  }

  public static long bytesToWrite(long bodyBytes) {
    return COPIES_TO_WRITE * bodyBytes;
  }

  /** Reserves what searching or filtering a loaded hook takes. */
  public static void requireToParse(Hook.Content hook) {
    require(DecodingBounds.heapToParse(hook.headers(), hook.body()));
  }

  /**
   * Like {@link #requireToRead}, for a body that the reader can do without.
   *
   * @return false if a short wait was not enough
   */
  public static boolean tryToRead(long rowBytes) {
    ReadAccount account = ReadAccount.current();
    return account == null || account.request(bytesToRead(rowBytes));
  }

  /** Returns all but that many bytes, for example before a body is sent. */
  public static void keepOnly(long bytes) {
    withAccount(account -> account.keepOnly(bytes));
  }

  /** Whether this thread has held memory for that long, and another reader is short of it. */
  public static boolean isBlockingOthersAfter(Duration grace) {
    ReadAccount account = ReadAccount.current();
    return account != null && account.blocksOthersAfter(grace);
  }

  private static void withAccount(Consumer<ReadAccount> action) {
    ReadAccount account = ReadAccount.current();
    if (account != null) {
      action.accept(account);
    }
  }
}
