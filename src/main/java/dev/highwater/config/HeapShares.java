package dev.highwater.config;

/**
 * Divides the heap among the budgets, whose shares add up to one heap. To raise one, lower another.
 *
 * <p>A body that is larger than a share still passes, so the largest body is sized separately.
 */
public record HeapShares(long heapBytes) {
  public static final HeapShares PROCESS = new HeapShares(Runtime.getRuntime().maxMemory());

  /** Intake has the most, because a hook that it refuses may be lost. The others only wait. */
  public enum Use {
    /** Two of the largest bodies, so that one of them leaves room for other hooks and tenants. */
    RECEIVED_BODIES(250),
    PUBLIC_CONNECTIONS(120),
    HTTP2_STREAMS(45),
    EXTRA_HEADERS(5),
    WRITE_GROUP(24),
    SOURCES(200),
    READ_BODIES(60),
    DELIVERED_BODIES(40),
    ATTEMPT_CONNECTIONS(60),
    IDLE_HTTP_CONNECTIONS(35),
    UNUSED_BROKER_CONNECTIONS(40),
    TRANSFORMED_BODIES(15),
    INFLATED_BODIES(32),
    SQS_COPIES(10),
    NATS_BUFFERS(5),
    PULL_OFFERS(15),
    CLAIM_DOWNLOADS(15),
    ARCHIVE_SEGMENT(16),
    PREFIX_CACHE(8),
    RECOVERY(5);

    private final int thousandths;

    Use(int thousandths) {
      this.thousandths = thousandths;
    }
  }

  /** That share in bytes. */
  public long of(Use use) {
    return heapBytes * use.thousandths / 1000;
  }
}
