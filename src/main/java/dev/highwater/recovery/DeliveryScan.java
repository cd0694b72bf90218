package dev.highwater.recovery;

import dev.highwater.hook.MissedDelivery;
import dev.highwater.recovery.ProviderApiException.Kind;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.RecoveryValue.Position;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One pass through GitHub's list, from the newest delivery back to the stored position, and on as
 * far as its {@link ScanDepth}. If more are missing than the log can take, the oldest are kept,
 * since they expire first, and the position stops at the rest. Confined to one thread.
 */
final class DeliveryScan implements Scan {
  /** A delivery may be listed some time after the moment it is dated. */
  private static final Duration OVERLAP = Duration.ofMinutes(10);

  private static final int MAX_PAGES = 20_000;

  /** Beyond this, the lookup of stored hooks and deduplication decide. */
  private static final int MAX_REDELIVERED = 10_000;

  private final GitHubClient github;
  private final ReceivedEvents received;
  private final MissedDeliveryLog missed;
  private final int capacity;
  private final ScanDepth depth;
  private final TreeMap<Position, GitHubDelivery> found = new TreeMap<>();

  /** Whether any redelivery of an event succeeded. */
  private final Map<String, Boolean> redelivered = new HashMap<>();

  private Position from;
  private Position until;
  private @Nullable URI nextPage;
  private int pages;
  private int extraPages;

  /** The server times at which max-age and the depth end. */
  private long oldest;

  private long reach;

  DeliveryScan(
      GitHubClient github,
      ReceivedEvents received,
      MissedDeliveryLog missed,
      Position from,
      ScanDepth depth) {
    this.depth = depth;
    this.github = github;
    this.received = received;
    this.missed = missed;
    this.from = from;
    this.until = from;
    this.capacity = missed.room();
  }

  @Override
  public boolean readPage(long now)
      throws ProviderApiException, StoreException, InterruptedException {
    GitHubClient.Page page = github.list(nextPage);
    if (pages == 0) {
      long serverTime = github.connection().serverTime();
      // A position from the future would hide every failure until then.
      Position stored = from.sentAt() > serverTime ? new Position(0, 0) : from;
      oldest = serverTime - received.settings().maxAge().toMillis();
      reach = Math.max(oldest, serverTime - depth.reachMillis());
      from = Collections.max(List.of(stored, new Position(oldest, 0)));
      until = Collections.max(List.of(from, new Position(serverTime - OVERLAP.toMillis(), 0)));
    }
    for (GitHubDelivery delivery : page.deliveries()) {
      if (delivery.redelivery() || delivery.succeeded()) {
        noteOutcome(delivery, now);
      } else if (delivery.position().compareTo(from) >= 0 || mayBeListedLate(delivery)) {
        noteFailure(delivery, now);
      }
    }
    if (page.next() == null
        || (page.isBefore(from.sentAt())
            && (page.isBefore(reach) || extraPages++ == depth.maxPages()))) {
      return false;
    }
    if (++pages == MAX_PAGES || page.next().equals(nextPage)) {
      throw new ProviderApiException(
          Kind.MISCONFIGURED,
          "the list of deliveries has not ended after " + pages + " pages; lower max-age");
    }
    nextPage = page.next();
    return true;
  }

  @Override
  public boolean canFinishEarly() {
    return pages > 0;
  }

  /** One that was redelivered has had its turn, even if the log has since dropped it. */
  private boolean mayBeListedLate(GitHubDelivery delivery) {
    return delivery.position().sentAt() >= oldest
        && redelivered.size() < MAX_REDELIVERED
        && !redelivered.containsKey(delivery.guid());
  }

  /** A failed redelivery starts nothing: its event is already known, or arrived long ago. */
  private void noteOutcome(GitHubDelivery delivery, long now) throws StoreException {
    String guid = delivery.guid();
    MissedDelivery known = missed.get(guid);
    // A job asks for a hook that was lost after its 2xx, so only a later delivery counts.
    if (known != null
        && known.isMissing()
        && delivery.position().compareTo(new Position(known.sentAt(), known.deliveryId())) > 0) {
      if (delivery.succeeded()) {
        missed.put(known.recovered(now, received.find(guid)));
      } else if (known.isPending() && !redelivered.containsKey(guid)) {
        missed.put(known.failedWith(delivery.status()));
      }
    }
    if (delivery.redelivery() && redelivered.size() < MAX_REDELIVERED) {
      redelivered.merge(guid, delivery.succeeded(), Boolean::logicalOr);
    }
  }

  private void noteFailure(GitHubDelivery delivery, long now) throws StoreException {
    String guid = delivery.guid();
    if (redelivered.getOrDefault(guid, false)
        || missed.get(guid) != null
        || received.find(guid) != null
        || received.wasErased(guid, now)) {
      return;
    }
    found.put(delivery.position(), delivery);
    if (found.size() > capacity) {
      Position newest = found.lastKey();
      found.remove(newest);
      until = Collections.min(List.of(until, newest));
    }
  }

  @Override
  public Position finish(long now) {
    found.values().forEach(delivery -> missed.put(delivery.asEvent().asMissed(now)));
    return until;
  }
}
