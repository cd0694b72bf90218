package dev.highwater.recovery;

import dev.highwater.source.RecoverySettings;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.RecoveryValue.Position;
import dev.highwater.store.codec.UnlistedEventValue;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An automatic check of a Stripe endpoint: a {@link Comparison} from a few minutes ago back to the
 * stored position, and on as far as its {@link ScanDepth}. A {@link ListingAudit} follows, unless
 * the list is known to have a gap. Confined to one thread.
 */
final class StripeCheck implements Scan {
  /** How long an event gets to arrive by itself, unless the interval is shorter. */
  private static final Duration GRACE = Duration.ofMinutes(5);

  private final StripeClient stripe;
  private final ReceivedEvents received;
  private final CheckedTypes types;
  private final ListingGap gap;
  private final MissedDeliveryLog missed;
  private final ScanDepth depth;
  private Position from;
  private @Nullable Comparison comparison;
  private @Nullable ListingAudit audit;
  private int extraPages;
  private boolean isCompared;

  StripeCheck(
      StripeClient stripe,
      ReceivedEvents received,
      CheckedTypes types,
      ListingGap gap,
      MissedDeliveryLog missed,
      Position from,
      ScanDepth depth) {
    this.stripe = stripe;
    this.received = received;
    this.types = types;
    this.gap = gap;
    this.missed = missed;
    this.from = from;
    this.depth = depth;
  }

  @Override
  public boolean readPage(long now)
      throws ProviderApiException, StoreException, InterruptedException {
    if (comparison == null) {
      types.follow(stripe.readEndpoint(), now);
      UnlistedEventValue unlisted = gap.event();
      boolean hasClosed = unlisted != null && stripe.lists(unlisted);
      if (hasClosed) {
        // What the list has hidden until now was never compared.
        from = new Position(0, 0);
      }
      comparison = plan(stripe.connection().serverTime(), unlisted == null || hasClosed);
      return comparison != null;
    }
    isCompared = isCompared || !readListing(comparison, now);
    if (!isCompared || (audit != null && audit.step(now))) {
      return true;
    }
    if (audit != null) {
      gap.set(audit.found());
    }
    return false;
  }

  private boolean readListing(Comparison listing, long now)
      throws ProviderApiException, StoreException, InterruptedException {
    return listing.readPage(now)
        && (listing.oldestRead() >= from.sentAt() || extraPages++ < depth.maxPages());
  }

  /** Null while no event that is checked can be old enough. */
  private @Nullable Comparison plan(long serverTime, boolean audits) {
    RecoverySettings settings = received.settings();
    if (from.sentAt() > serverTime) {
      // A position from the future would hide every event until then.
      from = new Position(0, 0);
    }
    long oldest = Math.max(serverTime - settings.maxAge().toMillis(), types.earliest());
    long since = Math.max(oldest, Math.min(from.sentAt(), serverTime - depth.reachMillis()));
    long until = serverTime - Math.min(GRACE.toMillis(), settings.interval().toMillis());
    if (since > until) {
      return null;
    }
    long unaudited = Math.max(oldest, from.sentAt());
    if (audits && unaudited <= until) {
      audit = new ListingAudit(stripe, received, unaudited, until);
    }
    // An event that the log has dropped would look like a late one, and get its attempts again.
    boolean takesLateOnes = !missed.mayHaveDroppedAbandoned();
    return new Comparison(
        stripe,
        received,
        missed,
        since,
        until,
        event -> {
          if (audit != null) {
            audit.noteListed(event.id());
          }
          return types.covers(event) && (takesLateOnes || event.position().compareTo(from) >= 0);
        });
  }

  @Override
  public boolean canFinishEarly() {
    return comparison != null && comparison.oldestRead() != Long.MAX_VALUE;
  }

  @Override
  public Position finish(long now) {
    return comparison == null ? from : comparison.finish(now);
  }
}
