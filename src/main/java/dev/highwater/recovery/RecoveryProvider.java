package dev.highwater.recovery;

import dev.highwater.hook.MissedDelivery;
import dev.highwater.store.codec.RecoveryValue.Position;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What differs between the providers that can send an event again. Confined to one thread. */
interface RecoveryProvider {
  /**
   * An entry of the provider's list.
   *
   * @param isRepeat whether an older entry may have the same id
   * @param failure why it did not arrive, if the provider says so
   */
  record Event(String id, Position position, String type, boolean isRepeat, String failure) {
    MissedDelivery asMissed(long now) {
      return new MissedDelivery(
          id,
          position.deliveryId(),
          position.sentAt(),
          type,
          failure,
          MissedDelivery.State.PENDING,
          0,
          now,
          null);
    }
  }

  /** Events, newest first, and the cursor of the next page. */
  record EventPage(List<Event> events, @Nullable String next) {}

  ProviderConnection connection();

  /**
   * Reads a page, or the first for null, of all that was meant for this webhook, whatever became of
   * it. A page may also have events outside the time.
   */
  EventPage events(long since, long until, @Nullable String cursor)
      throws ProviderApiException, InterruptedException;

  void redeliver(MissedDelivery delivery) throws ProviderApiException, InterruptedException;

  /** The dedupe keys that the event's hook can have; none if they depend on its body. */
  List<byte[]> dedupeKeys(String eventId);

  /** The scans of the automatic checks. */
  Scan.Factory checks(ReceivedEvents received, CheckedTypes types, ListingGap gap);
}
