package dev.highwater.task;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds carrier threads while no virtual thread can run. A virtual thread keeps its carrier while it
 * loads or initializes a class. If all carriers wait like that for a lock, such as that of a nested
 * jar, the virtual thread that holds the lock never gets one, and the node stops for good.
 *
 * <p>Carriers that compute are only overloaded, and are doubled at most. Each may hold a parsed
 * body that no budget covers, so hundreds of them would fill the heap.
 *
 * <p>It is no bean, because it acts on the whole process. One platform thread calls {@link #poll},
 * which must neither log nor load a class, since it could then wait for the same lock.
 */
public final class CarrierWatchdog {
  private static final Logger log = LoggerFactory.getLogger(CarrierWatchdog.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final int MAX_ADDED = 256;

  /** For each carrier and poll. One that waits for a monitor wakes up now and then. */
  private static final long MAX_IDLE_CPU_NANOS = 1_000_000;

  /** More than a queue of the scheduler holds before it first grows. */
  private static final int MIN_FULL_QUEUE = 1024;

  private final VirtualThreadSchedulerMXBean scheduler;
  private final int normal;
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final ThreadGroup root;

  /** The carriers' CPU time at the last poll; 0 if it was not read then. */
  private long cpuNanos;

  /** Linked in advance. */
  private final Runnable probeTask = this::runProbe;

  /** Started at the last poll if all carriers were taken then. */
  private @Nullable Thread probe;

  private volatile boolean added;
  private final AtomicBoolean reported = new AtomicBoolean();

  private CarrierWatchdog() {
    scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    normal = scheduler.getParallelism();
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    while (group.getParent() != null) {
      group = group.getParent();
    }
    root = group;
    // Links the calls in advance.
    cpuNanos = cpuNanosOfCarriers() + threads.getThreadCpuTime(Thread.currentThread().threadId());
  }

  /** Starts a daemon thread that runs until the process ends. */
  public static void start() {
    try {
      BackgroundTask.periodic("carriers", INTERVAL, new CarrierWatchdog()::poll).start();
    } catch (NoClassDefFoundError e) {
      log.warn("This Java runtime lacks the module jdk.management, without which a node can hang");
    }
  }

  private void poll() {
    int mounted = scheduler.getMountedVirtualThreadCount();
    long cpuBefore = cpuNanos;
    cpuNanos = probe == null ? 0 : cpuNanosOfCarriers();
    boolean areIdle =
        cpuBefore != 0 && Math.abs(cpuNanos - cpuBefore) < MAX_IDLE_CPU_NANOS * mounted;
    int limit = areIdle ? normal + MAX_ADDED : 2 * normal;
    if (probe == null || !probe.isAlive()) {
      if (scheduler.getParallelism() != normal) {
        scheduler.setParallelism(normal);
      }
      boolean saturated = mounted >= normal && scheduler.getQueuedVirtualThreadCount() > 0;
      probe = saturated ? Thread.startVirtualThread(probeTask) : null;
    } else if (mounted < limit) {
      scheduler.setParallelism(Math.clamp(2L * mounted, normal, limit));
      added = true;
      probe = startCarrier(mounted);
    }
  }

  /**
   * The scheduler starts a carrier only when work enters a queue that was almost empty or has just
   * become full. This thread's queue may be neither, so probes fill it. Returns the last of them.
   */
  private Thread startCarrier(int mounted) {
    long left = 2 * scheduler.getQueuedVirtualThreadCount() + MIN_FULL_QUEUE;
    Thread last;
    do {
      last = Thread.startVirtualThread(probeTask);
    } while (--left > 0 && scheduler.getMountedVirtualThreadCount() <= mounted && last.isAlive());
    return last;
  }

  private long cpuNanosOfCarriers() {
    Thread[] all = new Thread[2 * root.activeCount()];
    int count = root.enumerate(all);
    long sum = 1;
    for (int i = 0; i < count; i++) {
      if (all[i].getClass().getName().equals("jdk.internal.misc.CarrierThread")) {
        sum += Math.max(0, threads.getThreadCpuTime(all[i].threadId()));
      }
    }
    return sum;
  }

  private void runProbe() {
    if (added && !reported.getAndSet(true)) {
      log.info("Added carrier threads for a moment, because no virtual thread could run");
    }
  }
}
