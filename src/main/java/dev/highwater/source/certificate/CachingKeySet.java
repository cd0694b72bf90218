package dev.highwater.source.certificate;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.highwater.hook.SourceRef;
import dev.highwater.source.signature.key.KeySet;
import dev.highwater.source.signature.key.SenderKeys;
import dev.highwater.source.signature.key.SignedBytes;
import dev.highwater.task.CostlyWorkPool;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One source's public keys, fetched on demand: a whole JWK Set, or each key by its id. Only keys
 * that the server returned are kept, so made-up ids evict nothing.
 *
 * <p>An unknown key is invalid only if a fetch for that request lacks it too. At the rate limit the
 * result is "unavailable": otherwise made-up key ids could get the first hooks after a rotation
 * rejected with a 401, which some providers do not retry.
 *
 * <p>Any request thread may call. One of them refreshes an expired set while the others go on with
 * the keys they find. A fetch's thread stores what it has fetched.
 */
final class CachingKeySet implements SenderKeys {
  static final Duration MAX_AGE = Duration.ofMinutes(5);
  static final Duration MAX_AGE_IN_OUTAGE = Duration.ofDays(1);
  static final int REFETCH_BURST = 4;
  static final Duration REFETCH_PERIOD = Duration.ofSeconds(10);

  private static final int MAX_SNAPSHOTS = 16;
  private static final Pattern KEY_ID = Pattern.compile("[\\w.-]{1,128}");

  /** In place of a key id, for a server that returns all keys at once. */
  private static final String WHOLE_SET = "";

  /** Spares a second fetch to a request that missed the snapshot just before it was stored. */
  private static final Duration RESULT_LIFETIME = Duration.ofSeconds(1);

  /**
   * Where the keys come from.
   *
   * @param description names the keys in log lines
   * @param setting names them in hints
   * @param isById whether a download is for one key id
   */
  record Server(
      String description, String setting, String host, boolean isById, Download download) {
    static Server ofKeySet(String host, Callable<KeySet> download) {
      return new Server("its key set", "jwks-url", host, false, _ -> Keys.of(download.call()));
    }

    static Server ofPlaid(PlaidKeyClient client) {
      return new Server(
          "Plaid's key",
          "the key from plaid.base-url",
          client.host(),
          true,
          id ->
              client.fetch(id).stream()
                  .map(key -> new Keys(key::verifies, id::equals))
                  .findFirst()
                  .orElse(Keys.NONE));
    }
  }

  interface Download {
    Keys get(String id) throws Exception;
  }

  /** What one download has returned. */
  record Keys(Predicate<SignedBytes> verifies, Predicate<String> hasId) {
    /** The server does not know the id, or has retired it. */
    static final Keys NONE = new Keys(_ -> false, _ -> false);

    static Keys of(KeySet set) {
      return new Keys(set::verifies, set::has);
    }
  }

  /**
   * @param isEarly whether the snapshot is still fresh, but lacks a key
   */
  private record Fetch(String id, boolean isEarly) {}

  private record Snapshot(Keys keys, long fetchedAt) {}

  private final ProviderFetchCoordinator<Fetch, Keys> fetches;
  private final SourceRef source;
  private final KeySetFailures failures;
  private final Server server;
  private final LongSupplier nanos;
  private final AtomicBoolean refreshing = new AtomicBoolean();
  private final Cache<String, Snapshot> snapshots =
      Caffeine.newBuilder().maximumSize(MAX_SNAPSHOTS).executor(Runnable::run).build();

  CachingKeySet(
      SourceRef source,
      ProviderFetchCoordinator.Limits limits,
      Server server,
      KeySetFailures failures,
      LongSupplier nanos) {
    this.source = source;
    this.failures = failures;
    this.server = server;
    this.nanos = nanos;
    var rate = new ProviderFetchCoordinator.Rate(REFETCH_BURST, REFETCH_PERIOD);
    this.fetches =
        new ProviderFetchCoordinator<>(
            source,
            server.description(),
            limits,
            rate,
            nanos,
            (fetch, keys) ->
                fetch.isEarly() || keys.equals(Keys.NONE) ? Duration.ZERO : RESULT_LIFETIME);
  }

  @Override
  public Result check(SignedBytes signed, int heldBytes) {
    String id = server.isById() ? signed.keyId() : WHOLE_SET;
    if (id == null || (server.isById() && !KEY_ID.matcher(id).matches())) {
      return new Checked(false);
    }
    Snapshot snapshot = snapshots.getIfPresent(id);
    boolean isFresh = keysNewerThan(snapshot, MAX_AGE) != null;
    Checked cached = checkCached(snapshot, signed);
    if (cached == null) {
      // Senders cannot hasten expiry, so its refresh needs no rate limit.
      boolean isKnown = !isFresh && (snapshot != null || !server.isById());
      return fetchAndCheck(new Fetch(id, isFresh), isKnown, signed, heldBytes);
    }
    if (isFresh || !refreshing.compareAndSet(false, true)) {
      return cached;
    }
    try {
      return fetchAndCheck(new Fetch(id, false), true, signed, heldBytes) instanceof Checked fresh
          ? fresh
          : cached;
    } finally {
      refreshing.set(false);
    }
  }

  @Override
  public @Nullable String whyUnavailable() {
    String cause = fetches.lastFailure();
    if (cause != null) {
      return "Fetching " + server.setting() + " failed: " + cause + ".";
    }
    return keysNewerThan(snapshots.getIfPresent(WHOLE_SET), MAX_AGE) == null
        ? null
        : "No key at jwks-url matched at the last fetch, and the next fetch has to wait.";
  }

  /** Null if the signature may be by a key that is not cached. */
  private @Nullable Checked checkCached(@Nullable Snapshot snapshot, SignedBytes signed) {
    Keys keys = keysNewerThan(snapshot, MAX_AGE_IN_OUTAGE);
    if (keys == null) {
      return null;
    }
    boolean valid = keys.verifies().test(signed);
    String id = signed.keyId();
    return valid || (id != null && keys.hasId().test(id)) ? new Checked(valid) : null;
  }

  private Result fetchAndCheck(Fetch fetch, boolean isKnown, SignedBytes signed, int heldBytes) {
    // By id alone: the repeated verification must not fetch again because the keys are now fresh.
    ProviderFetchCoordinator.Outcome<Keys> outcome =
        CostlyWorkPool.awaitOffPool(
            List.of(this, fetch.id()),
            () ->
                failures.around(
                    source,
                    () ->
                        fetches.get(
                            fetch, isKnown, heldBytes, server.host(), () -> download(fetch.id())),
                    fetches::lastingFailure));
    return switch (outcome) {
      case ProviderFetchCoordinator.Fetched(var keys) -> new Checked(keys.verifies().test(signed));
      case ProviderFetchCoordinator.RetryLater(var after) -> new Unavailable(after);
    };
  }

  private Keys download(String id) throws Exception {
    Keys keys = server.download().get(id);
    snapshots
        .asMap()
        .compute(
            id, (_, _) -> keys.equals(Keys.NONE) ? null : new Snapshot(keys, nanos.getAsLong()));
    return keys;
  }

  private @Nullable Keys keysNewerThan(@Nullable Snapshot snapshot, Duration age) {
    return snapshot != null && nanos.getAsLong() - snapshot.fetchedAt() < age.toNanos()
        ? snapshot.keys()
        : null;
  }
}
