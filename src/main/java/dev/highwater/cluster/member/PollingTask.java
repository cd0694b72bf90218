package dev.highwater.cluster.member;

import dev.highwater.cluster.database.DatabaseException;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreUnavailableException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Repeats a step on its own thread. A failure is logged once and retried at the interval. */
public final class PollingTask implements SmartLifecycle {
  private static final Logger log = LoggerFactory.getLogger(PollingTask.class);

  /** After the join and before the web server. */
  private static final int PHASE = DEFAULT_PHASE - 2300;

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

  private final Thread thread;
  private final Duration interval;
  private final Step step;
  private final Semaphore wakeups = new Semaphore(0);
  private volatile boolean running;

  /** A bounded amount of work. */
  @FunctionalInterface
  public interface Step {
    /** Returns whether more is ready. */
    boolean run() throws StoreException;
  }

  /** Creates a task whose thread is named {@code highwater-NAME}. */
  public PollingTask(String name, Duration interval, Step step) {
    this.thread = Thread.ofPlatform().name("highwater-" + name).daemon().unstarted(this::run);
    this.interval = interval;
    this.step = step;
  }

  /** Runs the step without waiting for the interval. Any thread. */
  public void wake() {
    wakeups.release();
  }

  private void run() {
    boolean failing = false;
    while (running) {
      boolean more = false;
      try {
        wakeups.drainPermits();
        more = step.run();
        failing = false;
      } catch (StoreException | RuntimeException e) {
        // The heartbeat reports an outage, once for all tasks.
        boolean outage =
            e instanceof StoreUnavailableException
                || (e instanceof DatabaseException failure && failure.isUnreachable());
        if (!failing && !outage && running) {
          log.atWarn()
              .setCause(e instanceof StoreException ? null : e)
              .log("Cluster task {} failed; will retry: {}", thread.getName(), e.getMessage());
          failing = true;
        }
      }
      try {
        if (!more && running) {
          var _ = wakeups.tryAcquire(interval.toNanos(), TimeUnit.NANOSECONDS);
        }
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  @Override
  public void start() {
    running = true;
    thread.start();
  }

  @Override
  public void stop() {
    stop(() -> {});
    awaitEnd();
  }

  /** Lets all tasks end together, since each may be waiting for the database. */
  @Override
  public void stop(Runnable stopped) {
    running = false;
    wake();
    Thread.startVirtualThread(
        () -> {
          awaitEnd();
          stopped.run();
        });
  }

  private void awaitEnd() {
    try {
      thread.join(STOP_TIMEOUT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public boolean isPauseable() {
    return false;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
