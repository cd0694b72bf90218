package dev.highwater.boot;

import dev.highwater.config.HeapShares;
import dev.highwater.dispatch.DispatchProperties;
import dev.highwater.ingest.claim.ClaimCheckProperties;
import dev.highwater.queue.QueueProperties;
import dev.highwater.retention.archive.ArchiveProperties;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.util.unit.DataSize;

/** Logs at startup which configured limits were reduced to fit the heap. */
@Component
public final class HeapLimitReport {
  private static final Logger log = LoggerFactory.getLogger(HeapLimitReport.class);

  private final QueueProperties queue;
  private final DispatchProperties dispatch;
  private final ClaimCheckProperties claims;
  private final ArchiveProperties archive;

  HeapLimitReport(
      QueueProperties queue,
      DispatchProperties dispatch,
      ClaimCheckProperties claims,
      ArchiveProperties archive) {
    this.archive = archive;
    this.queue = queue;
    this.dispatch = dispatch;
    this.claims = claims;
  }

  @EventListener
  void onReady(ApplicationReadyEvent event) {
    lines(HeapShares.PROCESS.heapBytes()).forEach(log::info);
  }

  /** One line per reduced limit. */
  List<String> lines(long heap) {
    QueueProperties fitting = queue.cappedToHeap(heap);
    List<String> lines = new ArrayList<>();
    compare("highwater.queue.max-bytes", queue.maxBytes(), fitting.maxBytes(), heap, lines);
    compare(
        "highwater.queue.max-group-bytes",
        queue.maxGroupBytes(),
        fitting.maxGroupBytes(),
        heap,
        lines);
    compare(
        "highwater.dispatch.max-bytes",
        dispatch.maxBytes(),
        dispatch.cappedToHeap(heap).maxBytes(),
        heap,
        lines);
    if (claims.externalUrl() != null) {
      compare(
          "highwater.claims.max-bytes",
          claims.maxBytes(),
          claims.within(heap).maxBytes(),
          heap,
          lines);
    }
    compare(
        "highwater.archive.segment-size",
        archive.segmentSize(),
        archive.segmentSizeWithin(heap),
        heap,
        lines);
    return lines;
  }

  private static void compare(
      String key, DataSize configured, DataSize fitting, long heap, List<String> lines) {
    if (!fitting.equals(configured)) {
      lines.add(
          "%s is %d MB, but was reduced to %d MB to fit the heap of %d MB (-Xmx)"
              .formatted(
                  key,
                  configured.toMegabytes(),
                  fitting.toMegabytes(),
                  DataSize.ofBytes(heap).toMegabytes()));
    }
  }
}
