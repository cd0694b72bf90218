package dev.highwater.queue;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates bounded executors with one named platform thread. */
public final class SingleThreadExecutors {
  private SingleThreadExecutors() {}

  /** Creates an executor that rejects tasks once {@code backlog} are waiting. */
  public static ThreadPoolExecutor named(String name, int backlog) {
    return new ThreadPoolExecutor(
        1,
        1,
        0,
        TimeUnit.SECONDS,
        new ArrayBlockingQueue<>(backlog),
        Thread.ofPlatform().name(name).factory());
  }
}
