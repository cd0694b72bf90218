package dev.highwater.boot;

import dev.highwater.source.HeapBodyLimit;
import dev.highwater.store.StoreMemory;
import dev.highwater.store.StoreSettings;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Logs at startup how the node's memory is divided, and the largest body that follows from it. */
@Component
public final class MemorySizeReport {
  private static final Logger log = LoggerFactory.getLogger(MemorySizeReport.class);

  /** What Linux leaves of a machine that is sold with 512 MB. */
  private static final long MIN_MEGABYTES = 450;

  private final StoreSettings store;

  MemorySizeReport(StoreSettings store) {
    this.store = store;
  }

  @EventListener(ApplicationReadyEvent.class)
  void onReady() {
    log.info("{}", line(StoreMemory.NODE_MEGABYTES, HeapBodyLimit.PROCESS));
    warning(StoreMemory.NODE_MEGABYTES, System.getenv("HIGHWATER_MEMORY")).ifPresent(log::warn);
  }

  String line(@Nullable Long megabytes, HeapBodyLimit heap) {
    return "Memory%s: a heap of %d MB, and a store cache of %d MB with %d MB for memtables. The largest body that fits is %d MB"
        .formatted(
            megabytes == null ? "" : " of " + megabytes + " MB",
            heap.heapBytes() >> 20,
            store.cacheBytes() >> 20,
            store.memtableBytes() >> 20,
            heap.usableBytes() >> 20);
  }

  static Optional<String> warning(@Nullable Long megabytes, @Nullable String variable) {
    if (megabytes == null) {
      return variable == null || variable.isBlank()
          ? Optional.empty()
          : Optional.of(
              "HIGHWATER_MEMORY has no effect with java -jar. Start bin/highwater of the archive, or set -Xmx and highwater.store.cache");
    }
    return megabytes >= MIN_MEGABYTES
        ? Optional.empty()
        : Optional.of(
            "The node has %d MB of memory, but needs 512 MB under load and may be killed with less"
                .formatted(megabytes));
  }
}
