package dev.highwater.quarantine;

import dev.highwater.body.LazyDecodedBody;
import dev.highwater.body.PathSteps;
import dev.highwater.hook.HookId;
import dev.highwater.hook.QuarantineEntry;
import dev.highwater.hook.SourceRef;
import dev.highwater.hook.Tenants;
import dev.highwater.queue.admission.QuarantineQuota;
import dev.highwater.source.Source;
import dev.highwater.source.SourceDirectory;
import dev.highwater.source.handshake.SecretOffers;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.QuarantineKeyCodec.QuarantineRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Follows the {@linkplain SecretOffers offered secrets} in the quarantine, and deletes each one
 * that an admin has set. One background thread calls {@link #scan}; any thread may read the result.
 */
public final class OfferedSecretMonitor {
  /** Older entries count as ordinary requests. */
  private static final int MAX_ROWS = 200;

  /**
   * An unchanged source is read again after this many scans, since it may be read in a database.
   */
  private static final int SCANS_PER_READ = 30;

  private final SourceDirectory sources;
  private final QuarantineOperations quarantine;
  private final QuarantineQuota quota;
  private final Predicate<SourceRef> hasAcceptedHooks;
  private volatile Map<SourceRef, Reading> readings = Map.of();
  private long scans;

  private record Reading(SecretOffers of, long rows, List<HookId> offers, boolean hasOthers) {}

  public OfferedSecretMonitor(
      SourceDirectory sources,
      QuarantineOperations quarantine,
      QuarantineQuota quota,
      Predicate<SourceRef> hasAcceptedHooks) {
    this.sources = sources;
    this.quarantine = quarantine;
    this.quota = quota;
    this.hasAcceptedHooks = hasAcceptedHooks;
  }

  public void scan() throws StoreException {
    boolean isDue = scans++ % SCANS_PER_READ == 0;
    Map<SourceRef, Reading> next = new HashMap<>();
    for (Source source : sources.all()) {
      SecretOffers offers = source.handshake().offers();
      if (offers != null) {
        Reading last = readings.get(source.ref());
        long rows = quota.storedRows(source.ref());
        boolean isCurrent = last != null && last.of().equals(offers) && last.rows() == rows;
        next.put(source.ref(), isCurrent && !isDue ? last : read(source.ref(), offers, rows));
      }
    }
    readings = next;
  }

  private Reading read(SourceRef source, SecretOffers offers, long rows) throws StoreException {
    if (offers.awaitsProof() && hasAcceptedHooks.test(source)) {
      offers.proveByHistory();
    }
    List<QuarantineRow> newest =
        rows == 0
            ? List.of()
            : quarantine
                .list(Tenants.of(List.of(source.tenant())), source.name(), Long.MAX_VALUE, MAX_ROWS)
                .rows();
    List<HookId> waiting = new ArrayList<>();
    boolean hasOthers = rows > MAX_ROWS;
    for (QuarantineRow row : newest) {
      if (!row.reason().equals(SecretOffers.REASON)) {
        hasOthers = true;
      } else if (offers.isSet(secretIn(row))) {
        quarantine.purge(row.id()).join();
      } else {
        waiting.add(row.id());
      }
    }
    offers.recount(waiting.size());
    return new Reading(offers, rows, List.copyOf(waiting), hasOthers);
  }

  /** Empty if the entry has gone meanwhile. */
  private String secretIn(QuarantineRow row) throws StoreException {
    QuarantineEntry entry = quarantine.read(row.id());
    String secret =
        entry == null
            ? null
            : LazyDecodedBody.of(entry.request().content())
                .scan(PathSteps.of(SecretOffers.FIELD))
                .text();
    return secret == null ? "" : secret;
  }

  /** The offers that wait for an admin, newest first, of each source that has any. */
  public Map<SourceRef, List<HookId>> waiting() {
    Map<SourceRef, List<HookId>> waiting = new HashMap<>();
    readings.forEach((source, reading) -> waiting.put(source, reading.offers()));
    waiting.values().removeIf(List::isEmpty);
    return waiting;
  }

  /** Whether the source takes offers, and the last scan found nothing else in its quarantine. */
  public boolean holdsOnlyOffers(SourceRef source) {
    Reading reading = readings.get(source);
    Source current = sources.find(source);
    return current != null
        && current.handshake().offers() != null
        && (reading == null || !reading.hasOthers());
  }
}
