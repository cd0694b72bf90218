package dev.highwater.recovery;

import dev.highwater.hook.SourceRef;
import dev.highwater.store.codec.RecoveryValue;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** What this node has done for one source. Written by its worker, read by any thread. */
public final class RecoveryStats {
  private static final int MAX_IDS = 20;

  private final AtomicLong recovered = new AtomicLong();
  private final AtomicLong abandoned = new AtomicLong();
  private volatile long pending;
  private volatile String error = "";
  private volatile List<String> missingIds = List.of();
  private volatile long lostSince;
  private volatile long givenUp;
  private volatile List<String> givenUpIds = List.of();
  private volatile String listingGap = "";

  /** Is told which sources have recovery. Must not block. */
  public interface Listener {
    /** Returns what to run when the source no longer has it. */
    Runnable started(SourceRef source, RecoveryStats stats);
  }

  void saved(RecoveryValue before, RecoveryValue after) {
    recovered.addAndGet(after.recovered() - before.recovered());
    abandoned.addAndGet(after.abandoned() - before.abandoned());
    pending = after.pending();
    missingIds = after.missingIds().limit(MAX_IDS).toList();
    error = after.error();
  }

  void found(RecoveryStatus status, long offeredSince) {
    List<String> ids = status.givenUp();
    givenUpIds = ids.stream().limit(MAX_IDS).toList();
    givenUp = ids.size();
    listingGap = status.unlisted() == null ? "" : status.unlisted().describe();
    lostSince = offeredSince;
  }

  void runsElsewhere() {
    pending = 0;
    givenUp = 0;
    listingGap = "";
    lostSince = 0;
    error = "";
  }

  public long recovered() {
    return recovered.get();
  }

  public long abandoned() {
    return abandoned.get();
  }

  public long pending() {
    return pending;
  }

  public boolean isFailing() {
    return !error.isEmpty();
  }

  /** Why calls to the provider fail; empty if they do not. */
  public String error() {
    return error;
  }

  /** The oldest events that are pending or abandoned. */
  public List<String> missingIds() {
    return missingIds;
  }

  /** How many events were given up on, and have neither come since nor been dismissed. */
  public long givenUp() {
    return givenUp;
  }

  /** The first of them. */
  public List<String> givenUpIds() {
    return givenUpIds;
  }

  /** Why the provider's list is incomplete; empty if nothing shows that. */
  public String listingGap() {
    return listingGap;
  }

  /** See {@link LossOffer#since}. */
  public long lostSince() {
    return lostSince;
  }
}
