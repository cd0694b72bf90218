package dev.highwater.recovery;

import dev.highwater.hook.Headers;
import dev.highwater.hook.Hook;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.UnlistedEventValue;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Looks for an event that Stripe sent but does not list, as when a restricted key hides its type.
 * It reads the hooks that arrived in a check's time, and asks Stripe about one of each type that
 * the check has not seen, since that may be the retry of an older event. Confined to one thread.
 */
final class ListingAudit {
  private static final int MAX_LISTED = 20_000;
  private static final int MAX_PAGES = 100;
  private static final int MAX_SUSPECTS = 20;

  /** Tests a destination, and is nothing that an application could miss. */
  private static final String PING = "v2.core.event_destination.ping";

  private final StripeClient stripe;
  private final ReceivedEvents received;
  private final long since;
  private final long until;
  private final Set<String> listed = new HashSet<>();
  private final SequencedMap<String, UnlistedEventValue> suspectByType = new LinkedHashMap<>();
  private OptionalLong nextPage = OptionalLong.of(Long.MAX_VALUE);
  private int pages;
  private @Nullable UnlistedEventValue found;

  /** Both times are inclusive. */
  ListingAudit(StripeClient stripe, ReceivedEvents received, long since, long until) {
    this.stripe = stripe;
    this.received = received;
    this.since = since;
    this.until = until;
  }

  /** Call for each event of the check's listing, before the first step. */
  void noteListed(String eventId) {
    if (listed.size() < MAX_LISTED) {
      listed.add(eventId);
    }
  }

  /** Reads a page of hooks or makes one call, and returns whether more is to do. */
  boolean step(long now) throws ProviderApiException, StoreException, InterruptedException {
    if (nextPage.isPresent()) {
      OptionalLong next =
          received
              .hooks()
              .readHooks(
                  received.source(),
                  since,
                  until,
                  nextPage.getAsLong(),
                  listed,
                  hook -> inspect(hook, now));
      nextPage = ++pages < MAX_PAGES ? next : OptionalLong.empty();
    } else {
      UnlistedEventValue suspect = suspectByType.firstEntry().getValue();
      found = stripe.lists(suspect) ? null : suspect;
      suspectByType.pollFirstEntry();
    }
    return found == null && (nextPage.isPresent() || !suspectByType.isEmpty());
  }

  private void inspect(Hook.Content hook, long now) {
    JsonNode event;
    try {
      event = JsonMapper.shared().readTree(hook.body());
    } catch (JacksonException e) {
      // Stripe sends only JSON.
      return;
    }
    String id = ProviderConnection.printable(event.path("id").stringValue(""));
    String type = ProviderConnection.printable(event.path("type").stringValue(""));
    if (hook.headers().first(Headers.TEST_HOOK) != null
        || listed.contains(id)
        || type.equals(PING)) {
      return;
    }
    boolean isThin = StripeClient.isThin(type);
    long createdAt = isThin ? 0 : 1000 * event.path("created").longValue(0);
    boolean shouldBeListed =
        stripe.receives(type) && now - createdAt < received.settings().listedFor().toMillis();
    if ((isThin || shouldBeListed) && suspectByType.size() < MAX_SUSPECTS) {
      suspectByType.put(
          type, new UnlistedEventValue(received.settings().webhook(), id, type, createdAt, now));
    }
  }

  @Nullable UnlistedEventValue found() {
    return found;
  }
}
