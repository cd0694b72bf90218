package dev.highwater.task;

import dev.highwater.store.StoreException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a background task is failing or stuck. The first of a run of failures is logged, in the
 * words that the runbook searches for. The task's thread records attempts, and any thread may ask.
 */
public final class TaskStatus {
  private static final Logger log = LoggerFactory.getLogger(TaskStatus.class);

  /** A task retries at least this soon, or its one failure would look like a lasting one. */
  public static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(10);

  /** Far more than a bounded step takes, even on a slow disk. */
  static final Duration STUCK_AFTER = Duration.ofMinutes(10);

  private final String name;
  private volatile boolean failing;
  private volatile String cause = "";
  private volatile @Nullable RunningStep step;

  private record RunningStep(Thread thread, long beganNanos, AtomicBoolean logged) {}

  public TaskStatus(String name) {
    this.name = name;
  }

  public String name() {
    return name;
  }

  public boolean isFailing() {
    return failing;
  }

  /** Why it last failed, in the words of the log. */
  String cause() {
    return cause;
  }

  public void succeeded() {
    failing = false;
  }

  /** An outage says nothing about the task, so it changes nothing. */
  public void failed(Throwable failure) {
    if (failure instanceof StoreException store && store.isOutage()) {
      return;
    }
    String reason = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    cause = reason;
    if (failing) {
      return;
    }
    failing = true;
    log.atWarn()
        .setCause(failure instanceof StoreException ? null : failure)
        .log("Background task {} failed; will retry: {}", name, reason);
  }

  /** Until {@link #stepEnded}, the calling thread can be reported as stuck. */
  public void stepBegan() {
    step = new RunningStep(Thread.currentThread(), System.nanoTime(), new AtomicBoolean());
  }

  public void stepEnded() {
    step = null;
  }

  /** Says that the running step is stuck, and where it waits. */
  String describeStuck() {
    RunningStep running = step;
    String where =
        Stream.of(running == null ? new StackTraceElement[0] : running.thread().getStackTrace())
            .filter(frame -> !frame.getClassName().matches("(java|jdk|sun)\\..*"))
            .findFirst()
            .map(frame -> " in " + frame.getClassName() + "." + frame.getMethodName())
            .orElse("");
    return "it has been stuck for over " + STUCK_AFTER.toMinutes() + " minutes" + where;
  }

  /** A stuck thread cannot log, so the first caller to notice does. */
  boolean isStuck(long nanoTime) {
    RunningStep running = step;
    if (running == null || nanoTime - running.beganNanos() < STUCK_AFTER.toNanos()) {
      return false;
    }
    if (!running.logged().getAndSet(true)) {
      var where = new IllegalStateException("the step is here");
      where.setStackTrace(running.thread().getStackTrace());
      log.warn("Background task {} is stuck for {} minutes", name, STUCK_AFTER.toMinutes(), where);
    }
    return true;
  }
}
