package dev.highwater.task;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.highwater.body.LazyDecodedBody;
import dev.highwater.config.HeapShares;
import dev.highwater.hook.SourceRef;
import dev.highwater.store.ReadBudget;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs long work on a body on a few platform threads, which the operating system preempts. A
 * virtual thread keeps its carrier until it blocks, so a burst of such work would stall every
 * request. An ordinary hook never comes here.
 *
 * <p>A source may use a third of the threads and a tenant two thirds, so neither can make all
 * others wait. Beyond that, work starts in the order of its arrival.
 *
 * <p>Thread-safe. The caller waits while its work runs, so the work may use what is confined to the
 * caller's thread, including its account in the {@link ReadBudget}.
 */
public final class CostlyWorkPool {
  /** Three threads may each hold a tree of 32 MB, which is half of this. */
  private static final long HEAP_PER_THREE_THREADS = 200_000_000;

  /** The number of threads bounds the copies of bodies up to this size. */
  private static final int MAX_UNCOUNTED_BYTES = 1 << 20;

  /** Reading that many events of a batch takes a few milliseconds. Each filter reads them again. */
  private static final int MAX_QUICK_EVENTS = 500;

  private static final int MAX_SHORT_BYTES = 1 << 10;
  private static final int MAX_SOURCES = 10_000;

  /** What the running work has had from {@link #awaitOffPool}. Bound only on a pool's threads. */
  private static final ScopedValue<Map<Object, Object>> AWAITED = ScopedValue.newInstance();

  public static final CostlyWorkPool INTAKE = ofThisProcess("intake");

  /** Anyone can cause a verification, so it must not use up the caps of verified hooks. */
  public static final CostlyWorkPool VERIFICATION = new CostlyWorkPool(INTAKE.threads);

  public static final CostlyWorkPool ATTEMPTS = ofThisProcess("attempts");

  private final Threads threads;
  private final LoadingCache<SourceRef, Semaphore> sources;
  private final LoadingCache<String, Semaphore> tenants;

  /** The sources whose last body was a long batch, so that the next is likely to be one. */
  private final Set<SourceRef> withLongBatches = ConcurrentHashMap.newKeySet();

  /**
   * @param idle taken before a task is submitted, so that every wait has a time limit
   * @param bytes of the large bodies in work, whose copies no other budget covers
   */
  private record Threads(
      ThreadPoolExecutor executor, int perSource, Semaphore idle, int maxBytes, Semaphore bytes) {}

  private record Permits(Semaphore from, int count) {}

  /** Unwinds work that has to wait. It is an error, so that no verifier takes it for a failure. */
  private static final class MustWait extends Error {
    private static final long serialVersionUID = 1;
    private final transient Runnable wait;

    MustWait(Runnable wait) {
      super(null, null, false, false);
      this.wait = wait;
    }
  }

  /**
   * @param maxBytes of the large bodies in work together; a larger one is the only large one
   */
  CostlyWorkPool(String name, int perSource, int maxBytes) {
    int count = 3 * perSource;
    var factory = Thread.ofPlatform().daemon().name("highwater-" + name + "-", 1).factory();
    var executor =
        new ThreadPoolExecutor(count, count, 1, MINUTES, new ArrayBlockingQueue<>(count), factory);
    executor.allowCoreThreadTimeOut(true);
    var idle = new Semaphore(count, true);
    this(new Threads(executor, perSource, idle, maxBytes, new Semaphore(maxBytes, true)));
  }

  private CostlyWorkPool(Threads threads) {
    this.threads = threads;
    this.sources = semaphoresOf(threads.perSource());
    this.tenants = semaphoresOf(2 * threads.perSource());
  }

  /** One source leaves one of several CPUs to the others. */
  private static CostlyWorkPool ofThisProcess(String name) {
    long heap = HeapShares.PROCESS.heapBytes();
    int cpus = Runtime.getRuntime().availableProcessors();
    return new CostlyWorkPool(
        name,
        Math.clamp(heap / HEAP_PER_THREE_THREADS, 1, Math.max(1, cpus - 1)),
        Math.clamp(heap / 8, 1, Integer.MAX_VALUE));
  }

  /** Each lives while a caller holds it or waits for it. */
  private static <K> LoadingCache<K, Semaphore> semaphoresOf(int permits) {
    return Caffeine.newBuilder()
        .weakValues()
        .executor(Runnable::run)
        .build(_ -> new Semaphore(permits, true));
  }

  public static boolean isPoolThread() {
    return AWAITED.isBound();
  }

  /** Whether the body is large, or may be another long batch of its source. */
  public boolean isCostly(SourceRef source, LazyDecodedBody body) {
    return body.isLarge() || (withLongBatches.contains(source) && body.isOver(MAX_SHORT_BYTES));
  }

  /** Call after the work on a body, so that its source's next ones are costly if this was long. */
  public void noteEventsRead(SourceRef source, LazyDecodedBody body) {
    if (body.eventsRead() > MAX_QUICK_EVENTS) {
      if (withLongBatches.add(source) && withLongBatches.size() > MAX_SOURCES) {
        withLongBatches.clear();
      }
    } else if (withLongBatches.contains(source) && body.isOver(MAX_SHORT_BYTES)) {
      withLongBatches.remove(source);
    }
  }

  /**
   * Runs work on a request's body: in the pool if it is costly, and otherwise on this thread.
   *
   * @param isCostly whether it is, whatever the body
   * @throws TimeoutException if the work has not begun within {@code maxWait}; it then never does
   */
  public <T> T runForRequest(
      SourceRef source, LazyDecodedBody body, boolean isCostly, Duration maxWait, Supplier<T> work)
      throws TimeoutException {
    try {
      // The intake budget covers only the bytes as received, so a body waits without its copies.
      T result =
          isCostly || isCostly(source, body)
              ? run(source, body.receivedBytes(), body::dropCopies, maxWait.toNanos(), work)
              : work.get();
      noteEventsRead(source, body);
      return result;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new TimeoutException();
    }
  }

  /**
   * Runs work in the pool, however long it has to wait.
   *
   * @param bytes the size of the body that it copies, or 0 if a budget covers the copies
   */
  public <T extends @Nullable Object> T run(SourceRef source, long bytes, Supplier<T> work)
      throws InterruptedException {
    try {
      return run(source, bytes, () -> {}, Long.MAX_VALUE, work);
    } catch (TimeoutException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Runs work that parses a body: in the pool if the body is large or has very many values. */
  public <T extends @Nullable Object> T parse(
      SourceRef source, LazyDecodedBody body, Supplier<T> work) {
    return body.isLarge() || !body.isQuickToRead()
        ? runToEnd(source, body.receivedBytes(), work)
        : work.get();
  }

  /** An interrupt ends the wait but not the work, so that a response which has arrived counts. */
  public <T extends @Nullable Object> T runToEnd(SourceRef source, long bytes, Supplier<T> work) {
    try {
      return run(source, bytes, work);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return work.get();
    }
  }

  /**
   * Waits for a server without holding a pool's thread. There the work is abandoned, its caller
   * waits, and the work starts again and gets the result. So it must be safe to repeat up to here.
   *
   * @param key the same for the same wait in the repeated work, and for no other
   */
  @SuppressWarnings("unchecked") // a key's result comes from the same call
  public static <T> T awaitOffPool(Object key, Supplier<T> wait) {
    if (!isPoolThread()) {
      return wait.get();
    }
    Map<Object, Object> awaited = AWAITED.get();
    if (!awaited.containsKey(key)) {
      throw new MustWait(() -> awaited.put(key, wait.get()));
    }
    return (T) awaited.get(key);
  }

  private <T extends @Nullable Object> T run(
      SourceRef source, long bytes, Runnable beforeWait, long maxWaitNanos, Supplier<T> work)
      throws InterruptedException, TimeoutException {
    if (isPoolThread()) {
      // It would otherwise wait for the permits that it holds.
      return work.get();
    }
    Map<Object, Object> awaited = new HashMap<>();
    var charged = ReadBudget.<T, RuntimeException>onBehalf(work::get);
    while (true) {
      try {
        return runOnce(
            permitsFor(source, bytes),
            beforeWait,
            maxWaitNanos,
            () -> ScopedValue.where(AWAITED, awaited).call(charged::run));
      } catch (MustWait e) {
        beforeWait.run();
        e.wait.run();
      }
    }
  }

  /** From the narrowest to the widest, so that work which waits for its cap holds up no other. */
  private List<Permits> permitsFor(SourceRef source, long bytes) {
    var own = new Permits(sources.get(source), 1);
    var tenant = new Permits(tenants.get(source.tenant()), 1);
    var thread = new Permits(threads.idle(), 1);
    int counted = (int) Math.min(bytes, threads.maxBytes());
    return bytes > MAX_UNCOUNTED_BYTES
        ? List.of(own, new Permits(threads.bytes(), counted), tenant, thread)
        : List.of(own, tenant, thread);
  }

  private <T extends @Nullable Object> T runOnce(
      List<Permits> needed, Runnable beforeWait, long maxWaitNanos, Supplier<T> work)
      throws InterruptedException, TimeoutException {
    long start = System.nanoTime();
    int held = 0;
    try {
      for (Permits next : needed) {
        if (!next.from().tryAcquire(next.count(), 0, NANOSECONDS)) {
          beforeWait.run();
          long left = maxWaitNanos - (System.nanoTime() - start);
          if (!next.from().tryAcquire(next.count(), left, NANOSECONDS)) {
            throw new TimeoutException();
          }
        }
        held++;
      }
      return CompletableFuture.supplyAsync(work, threads.executor()).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    } finally {
      needed.subList(0, held).forEach(permits -> permits.from().release(permits.count()));
    }
  }
}
