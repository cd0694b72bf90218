package dev.highwater.source.certificate;

import dev.highwater.hook.SourceRef;
import dev.highwater.source.signature.key.PublicSenderKey;
import dev.highwater.source.signature.key.SenderKeys;
import dev.highwater.source.signature.key.SignedBytes;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The keys of Plaid that one source has seen, fetched by id, with the ages and rate limit of {@link
 * CachingKeySet}. Only keys that Plaid returned are kept, so made-up ids evict nothing.
 *
 * <p>Any request thread may call. One of them refreshes an expired key while the others go on with
 * it. The coordinator changes the map under its lock.
 */
final class CachingPlaidKeys implements SenderKeys {
  private static final int MAX_KEYS = 16;
  private static final Pattern KEY_ID = Pattern.compile("[\\w.-]{1,128}");

  private record Cached(PublicSenderKey key, long fetchedAt) {}

  private final ProviderFetchCoordinator<String, List<PublicSenderKey>> fetches;
  private final SourceRef source;
  private final PlaidKeyClient client;
  private final KeySetFailures failures;
  private final LongSupplier nanos;
  private final Map<String, Cached> keys = new ConcurrentHashMap<>();
  private final AtomicBoolean refreshing = new AtomicBoolean();

  CachingPlaidKeys(
      SourceRef source,
      ProviderFetchCoordinator.Limits limits,
      PlaidKeyClient client,
      KeySetFailures failures,
      LongSupplier nanos) {
    this.source = source;
    this.client = client;
    this.failures = failures;
    this.nanos = nanos;
    var rate =
        new FetchRateLimiter(
            CachingKeySet.REFETCH_BURST, CachingKeySet.REFETCH_PERIOD, nanos.getAsLong());
    this.fetches =
        new ProviderFetchCoordinator<>(source, "Plaid's key", limits, rate, nanos, new KeyCache());
  }

  @Override
  public Result check(SignedBytes signed, int heldBytes) {
    String id = signed.keyId();
    if (id == null || !KEY_ID.matcher(id).matches()) {
      return new Checked(false);
    }
    PublicSenderKey known = keyNewerThan(id, CachingKeySet.MAX_AGE_IN_OUTAGE);
    if (known == null) {
      return fetchAndCheck(id, signed, heldBytes);
    }
    if (keyNewerThan(id, CachingKeySet.MAX_AGE) == null && refreshing.compareAndSet(false, true)) {
      try {
        if (fetchAndCheck(id, signed, heldBytes) instanceof Checked fresh) {
          return fresh;
        }
      } finally {
        refreshing.set(false);
      }
    }
    return new Checked(known.verifies(signed));
  }

  @Override
  public @Nullable String whyUnavailable() {
    String cause = fetches.lastFailure();
    return cause == null ? null : "Fetching the key from plaid.base-url failed: " + cause + ".";
  }

  private Result fetchAndCheck(String id, SignedBytes signed, int heldBytes) {
    ProviderFetchCoordinator.Outcome<List<PublicSenderKey>> outcome =
        failures.around(
            source,
            () -> fetches.get(id, heldBytes, client.host(), () -> client.fetch(id)),
            fetches::lastingFailure);
    return switch (outcome) {
      case ProviderFetchCoordinator.Fetched(var found) ->
          SenderKeys.of(found).check(signed, heldBytes);
      case ProviderFetchCoordinator.RetryLater(var after) -> new Unavailable(after);
    };
  }

  private @Nullable PublicSenderKey keyNewerThan(String id, Duration age) {
    Cached cached = keys.get(id);
    return cached != null && nanos.getAsLong() - cached.fetchedAt() < age.toNanos()
        ? cached.key()
        : null;
  }

  private final class KeyCache implements FetchCache<String, List<PublicSenderKey>> {
    @Override
    public @Nullable List<PublicSenderKey> getIfFresh(String id, long now) {
      PublicSenderKey key = keyNewerThan(id, CachingKeySet.MAX_AGE);
      return key == null ? null : List.of(key);
    }

    @Override
    public boolean isVerified(String id) {
      return keys.containsKey(id);
    }

    @Override
    public void put(String id, List<PublicSenderKey> found, long now) {
      keys.compute(id, (_, _) -> found.isEmpty() ? null : new Cached(found.getFirst(), now));
      if (keys.size() > MAX_KEYS) {
        keys.entrySet().stream()
            .max(Comparator.comparingLong(entry -> now - entry.getValue().fetchedAt()))
            .ifPresent(oldest -> keys.remove(oldest.getKey()));
      }
    }
  }
}
