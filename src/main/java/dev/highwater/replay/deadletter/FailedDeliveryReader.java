package dev.highwater.replay.deadletter;

import dev.highwater.hook.Delivery;
import dev.highwater.hook.HookHead;
import dev.highwater.hook.SourceRef;
import dev.highwater.store.StoreException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a sink's failing deliveries and dead letters with their attempts, a page at a time.
 * Thread-safe.
 */
public interface FailedDeliveryReader {

  /** A delivery with its stored responses can have about 16 KB. */
  int PAGE_ROWS = 200;

  /** A head can have 64 KB. */
  int MAX_HEADS = 16;

  /** What is read. A scan ends even if the deliveries that it has returned keep failing again. */
  enum Scan {
    /**
     * Pending deliveries whose latest attempt failed. Nothing indexes them, so the scan begins in
     * the part of the backlog where those that failed most often are.
     */
    FAILING,
    NEWEST_DEAD,
    OLDEST_DEAD
  }

  /**
   * Where a scan continues. Only the reader that made it can interpret it.
   *
   * @param limit keeps out what is newer than the scan
   */
  record Position(long at, long seq, long limit) {}

  /**
   * The deliveries among up to {@value #PAGE_ROWS} rows; corrupt ones are left out.
   *
   * @param next null at the end. An empty page need not be the last
   */
  record Page(List<Delivery> deliveries, @Nullable Position next) {
    public static final Page END = new Page(List.of(), null);
  }

  /**
   * Reads a page. The sink may no longer exist.
   *
   * @param from null for the first page
   */
  Page page(SourceRef source, String sink, Scan scan, @Nullable Position from)
      throws StoreException;

  /** Reads up to {@value #MAX_HEADS} hooks by seq, leaving out those that are gone or corrupt. */
  Map<Long, HookHead> heads(List<Long> seqs) throws StoreException;

  /** False while a cluster's database lacks deliveries that its members have yet to upload. */
  default boolean isComplete() {
    return true;
  }
}
