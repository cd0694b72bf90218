package dev.highwater.task;

import java.lang.management.ManagementFactory;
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
 * <p>It is no bean, because it acts on the whole process. One platform thread calls {@link #poll},
 * which must neither log nor load a class, since it could then wait for the same lock.
 */
public final class CarrierWatchdog {
  private static final Logger log = LoggerFactory.getLogger(CarrierWatchdog.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final int MAX_ADDED = 256;

  private final VirtualThreadSchedulerMXBean scheduler;
  private final int normal;

  /** Linked in advance. */
  private final Runnable probeTask = this::runProbe;

  /** Started at the last poll if all carriers were taken then. */
  private @Nullable Thread probe;

  private volatile boolean added;
  private final AtomicBoolean reported = new AtomicBoolean();

  CarrierWatchdog() {
    scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    normal = scheduler.getParallelism();
  }

  /** Starts a daemon thread that runs until the process ends. */
  public static void start() {
    try {
      BackgroundTask.periodic("carriers", INTERVAL, new CarrierWatchdog()::poll).start();
    } catch (NoClassDefFoundError e) {
      log.warn("This Java runtime lacks the module jdk.management, without which a node can hang");
    }
  }

  void poll() {
    int mounted = scheduler.getMountedVirtualThreadCount();
    if (probe == null || !probe.isAlive()) {
      if (scheduler.getParallelism() != normal) {
        scheduler.setParallelism(normal);
      }
      boolean saturated = mounted >= normal && scheduler.getQueuedVirtualThreadCount() > 0;
      probe = saturated ? Thread.startVirtualThread(probeTask) : null;
    } else if (mounted < normal + MAX_ADDED) {
      scheduler.setParallelism(Math.clamp(2L * mounted, normal, normal + MAX_ADDED));
      added = true;
      // The scheduler starts a carrier only when it is given work.
      probe = Thread.startVirtualThread(probeTask);
    }
  }

  private void runProbe() {
    if (added && !reported.getAndSet(true)) {
      log.info("Added carrier threads for a moment, because no virtual thread could run");
    }
  }
}
