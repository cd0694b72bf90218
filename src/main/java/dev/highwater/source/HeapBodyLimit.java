package dev.highwater.source;

import dev.highwater.config.HeapShares;
import org.springframework.util.unit.DataSize;

/**
 * The largest body that a heap can take, whatever a source's {@code max-body} says. The budgets for
 * receiving, delivering and reading each admit one body of any size, and all at the same time. They
 * never wait for each other, so the heap must have room for all of them.
 */
public record HeapBodyLimit(long heapBytes) {
  public static final HeapBodyLimit PROCESS = new HeapBodyLimit(HeapShares.PROCESS.heapBytes());

  /** The highest {@code max-body} that a source may have. */
  public static final String HIGHEST_SETTING = "64MB";

  /**
   * Two bodies being received, the parts of one that is split, one being delivered, one being read
   * and one that the writer copies.
   */
  private static final int BODIES = 6;

  /** Leaves a quarter of the heap for all else. */
  private static final int HEAP_PER_BODY_BYTE = 8;

  /** What a cluster's node needs beside the bodies. It is over a quarter of a small heap. */
  private static final long NODE_BYTES = 64L << 20;

  /** Never below the default {@code max-body}. */
  public long bytes() {
    long fitting = Math.min(heapBytes / HEAP_PER_BODY_BYTE, (heapBytes - NODE_BYTES) / BODIES);
    return Math.max(Provider.DEFAULT_MAX_BODY.toBytes(), fitting);
  }

  /** The largest body that any source can take, which a heap with room to spare does not raise. */
  public long usableBytes() {
    return Math.min(bytes(), DataSize.parse(HIGHEST_SETTING).toBytes());
  }

  static long heapMegabytesFor(long bodyBytes) {
    long body = Math.ceilDiv(bodyBytes, 1 << 20);
    return Math.max(body * HEAP_PER_BODY_BYTE, body * BODIES + (NODE_BYTES >> 20));
  }

  /** Whether the parts of one request may repeat that many bytes, which the writer copies twice. */
  public boolean fitsRepeated(long bytes) {
    return bytes <= heapBytes / (2 * HEAP_PER_BODY_BYTE);
  }

  /** Whether it is lower than that {@code max-body}. */
  public boolean lowers(long maxBody) {
    return bytes() < maxBody;
  }

  /** Tells the operator what helps if this {@link #lowers} the limit of a source. */
  public String warningFor(Source source) {
    return "Source %s has a max-body of %d bytes, which needs a heap of %d MB, but the heap is %d MB (-Xmx); bodies over %d bytes get 413. Raise -Xmx or lower max-body"
        .formatted(
            source.ref(),
            source.maxBody(),
            heapMegabytesFor(source.maxBody()),
            DataSize.ofBytes(heapBytes).toMegabytes(),
            bytes());
  }
}
