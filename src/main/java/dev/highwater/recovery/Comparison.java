package dev.highwater.recovery;

import dev.highwater.recovery.ProviderApiException.Kind;
import dev.highwater.recovery.RecoveryProvider.Event;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.RecoveryValue.Position;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares the events that a provider lists for some time with those that the source has seen. If
 * more are missing than the log can take, the oldest are kept, since they expire first, and the
 * position stops at the rest. Confined to one thread.
 */
final class Comparison implements Scan {
  private static final int MAX_PAGES = 100_000;

  /** Beyond this, an event may be counted twice. */
  private static final int MAX_REPEATED = 10_000;

  private final RecoveryProvider provider;
  private final ReceivedEvents received;
  private final MissedDeliveryLog missed;
  private final long since;
  private final long until;
  private final Predicate<Event> isWanted;
  private final int capacity;
  private final TreeMap<Position, Event> found = new TreeMap<>();
  private final Set<String> repeated = new HashSet<>();
  private Position reached;
  private @Nullable String cursor;
  private int pages;
  private long oldestRead = Long.MAX_VALUE;
  private long compared;
  private long missing;

  /** Both times are inclusive. */
  Comparison(
      RecoveryProvider provider,
      ReceivedEvents received,
      MissedDeliveryLog missed,
      long since,
      long until,
      Predicate<Event> isWanted) {
    this.provider = provider;
    this.received = received;
    this.missed = missed;
    this.since = since;
    this.until = until;
    this.isWanted = isWanted;
    this.capacity = missed.room();
    this.reached = new Position(until + 1, 0);
  }

  @Override
  public boolean readPage(long now)
      throws ProviderApiException, StoreException, InterruptedException {
    RecoveryProvider.EventPage page = provider.events(since, until, cursor);
    for (Event event : page.events()) {
      long time = event.position().sentAt();
      oldestRead = Math.min(oldestRead, time);
      if (time >= since && time <= until && isWanted.test(event)) {
        compare(event, now);
      }
    }
    String next = page.next();
    if (next != null && (++pages == MAX_PAGES || next.equals(cursor))) {
      throw new ProviderApiException(
          Kind.MISCONFIGURED, "the list of events has not ended after " + pages + " pages");
    }
    cursor = next;
    return next != null;
  }

  private void compare(Event event, long now) throws StoreException {
    if (repeated.contains(event.id())) {
      return;
    }
    boolean isMissing =
        missed.get(event.id()) == null
            && !received.knows(event.id(), provider.dedupeKeys(event.id()), now);
    if (event.isRepeat() && repeated.size() < MAX_REPEATED) {
      repeated.add(event.id());
    }
    compared++;
    if (isMissing) {
      missing++;
      found.put(event.position(), event);
      if (found.size() > capacity) {
        reached = Collections.min(List.of(reached, found.pollLastEntry().getKey()));
      }
    }
  }

  /** The counts are of use only for the whole time. */
  @Override
  public boolean canFinishEarly() {
    return false;
  }

  @Override
  public Position finish(long now) {
    found.values().forEach(event -> missed.put(event.asMissed(now)));
    found.clear();
    return reached;
  }

  long oldestRead() {
    return oldestRead;
  }

  long compared() {
    return compared;
  }

  long missing() {
    return missing;
  }
}
