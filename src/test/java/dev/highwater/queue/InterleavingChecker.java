package dev.highwater.queue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.highwater.testing.EnduranceMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.lincheck.Lincheck;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Explores thread interleavings deterministically with Lincheck; endurance runs explore more. */
public final class InterleavingChecker {
  /** Publishes the object, since Lincheck treats one held only by lambdas as thread-local. */
  private static volatile @Nullable Object shared;

  private InterleavingChecker() {}

  /**
   * Checks that the operations of {@code type} are linearizable on two threads.
   *
   * @param specification a simple sequential implementation of them
   */
  static void check(Class<?> type, Class<?> specification) {
    new ModelCheckingOptions()
        .iterations(EnduranceMode.rounds(5, 100))
        .invocationsPerIteration(EnduranceMode.rounds(60, 1_000))
        .threads(2)
        .actorsBefore(1)
        .actorsPerThread(3)
        .actorsAfter(1)
        .sequentialSpecification(specification)
        .check(type);
  }

  /**
   * Runs a scenario under many interleavings.
   *
   * @param factory creates the shared object; must be a lambda, since Lincheck treats the result of
   *     {@code Thing::new} as unshared
   * @param scenario starts threads, joins them and checks the outcome
   */
  public static <T> void check(Supplier<T> factory, Consumer<T> scenario) {
    Lincheck.runConcurrentTest(
        EnduranceMode.rounds(40, 2_000),
        () -> {
          T instance = factory.get();
          shared = instance;
          scenario.accept(instance);
        });
  }

  /** Runs the tasks concurrently, the first on the calling thread, and propagates any failure. */
  public static void concurrently(Runnable first, Runnable... others) {
    var failure = new AtomicReference<@Nullable Throwable>();
    List<Thread> threads = new ArrayList<>();
    for (Runnable other : others) {
      threads.add(new Thread(() -> run(other, failure)));
    }
    threads.forEach(Thread::start);
    run(first, failure);
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      throw new AssertionError("unexpected interrupt", e);
    }
    Throwable failed = failure.get();
    if (failed != null) {
      throw new AssertionError(failed.getMessage(), failed);
    }
  }

  private static void run(Runnable part, AtomicReference<@Nullable Throwable> failure) {
    try {
      part.run();
    } catch (RuntimeException | AssertionError e) {
      failure.set(e);
    }
  }

  /** Asserts without AssertJ, whose internals Lincheck would also explore. */
  public static void must(boolean condition, String message) {
    if (!condition) {
      throw new AssertionError(message);
    }
  }

  /** Mutes loggers that would repeat themselves in every interleaving. */
  static AutoCloseable silence(Class<?>... types) {
    Map<Logger, @Nullable Level> before = new HashMap<>();
    for (Class<?> type : types) {
      var logger = (Logger) LoggerFactory.getLogger(type);
      before.put(logger, logger.getLevel());
      logger.setLevel(Level.OFF);
    }
    return () -> before.forEach(Logger::setLevel);
  }
}
