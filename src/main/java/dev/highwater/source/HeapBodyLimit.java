package dev.highwater.source;

import org.springframework.util.unit.DataSize;

/**
 * The largest body that a heap can take, whatever a source's {@code max-body} says. The budgets for
 * receiving, delivering and reading each admit one body of any size, and all at the same time.
 */
public record HeapBodyLimit(long heapBytes) {
  public static final HeapBodyLimit PROCESS = new HeapBodyLimit(Runtime.getRuntime().maxMemory());

  /** A body is in memory twice while it is received, and twice while it is loaded for a sink. */
  private static final int HEAP_PER_BODY_BYTE = 4;

  /** With room for a second body being received and for a reader, such as a pull consumer. */
  private static final int HEAP_PER_BODY_BYTE_UNDER_LOAD = 8;

  /** Never below the default {@code max-body}. */
  public long bytes() {
    return Math.max(Provider.DEFAULT_MAX_BODY.toBytes(), heapBytes / HEAP_PER_BODY_BYTE);
  }

  /** Whether it is lower than that {@code max-body}. */
  public boolean lowers(long maxBody) {
    return bytes() < maxBody;
  }

  /** Whether bodies of that size are refused, or can exhaust the heap under load. */
  public boolean isTightFor(long maxBody) {
    return maxBody
        > Math.max(Provider.DEFAULT_MAX_BODY.toBytes(), heapBytes / HEAP_PER_BODY_BYTE_UNDER_LOAD);
  }

  /** Tells the operator what a heap that {@link #isTightFor} the source means, and what helps. */
  public String warningFor(Source source) {
    return "Source %s has a max-body of %d bytes, which needs a heap of %d MB, but the heap is %d MB (-Xmx); %sthe largest accepted bodies can exhaust the heap under load. Raise -Xmx or lower max-body"
        .formatted(
            source.ref(),
            source.maxBody(),
            Math.ceilDiv(source.maxBody(), 1 << 20) * HEAP_PER_BODY_BYTE_UNDER_LOAD,
            DataSize.ofBytes(heapBytes).toMegabytes(),
            lowers(source.maxBody()) ? "bodies over " + bytes() + " bytes get 413, and " : "");
  }
}
