package dev.highwater.source.certificate;

import dev.highwater.hook.SourceRef;
import dev.highwater.source.signature.key.KeySet;
import dev.highwater.source.signature.key.SenderKeys;
import dev.highwater.source.signature.key.SignedBytes;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One source's JWK Set, fetched on demand.
 *
 * <p>An unknown key is invalid only if a fetch for that request lacks it too. At the rate limit the
 * result is "unavailable": otherwise made-up key ids could get the first hooks after a rotation
 * rejected with a 401, which some providers do not retry.
 *
 * <p>Any request thread may call. One of them refreshes an expired set while the others go on with
 * the keys they find. The coordinator replaces the snapshot under its lock.
 */
final class CachingKeySet implements SenderKeys {
  static final Duration MAX_AGE = Duration.ofMinutes(5);
  static final Duration MAX_AGE_IN_OUTAGE = Duration.ofDays(1);
  static final int REFETCH_BURST = 4;
  static final Duration REFETCH_PERIOD = Duration.ofSeconds(10);

  private enum Reason {
    EXPIRED,
    UNKNOWN_KEY
  }

  private record Snapshot(KeySet keys, long fetchedAt) {}

  private final ProviderFetchCoordinator<Reason, KeySet> fetches;
  private final SourceRef source;
  private final KeySetFailures failures;
  private final String host;
  private final Callable<KeySet> download;
  private final LongSupplier nanos;
  private final AtomicBoolean refreshing = new AtomicBoolean();
  private volatile @Nullable Snapshot snapshot;

  CachingKeySet(
      SourceRef source,
      ProviderFetchCoordinator.Limits limits,
      String host,
      Callable<KeySet> download,
      KeySetFailures failures,
      LongSupplier nanos) {
    this.source = source;
    this.failures = failures;
    this.host = host;
    this.download = download;
    this.nanos = nanos;
    var rate = new FetchRateLimiter(REFETCH_BURST, REFETCH_PERIOD, nanos.getAsLong());
    this.fetches =
        new ProviderFetchCoordinator<>(
            source, "its key set", limits, rate, nanos, new SnapshotCache());
  }

  @Override
  public Result check(SignedBytes signed, int heldBytes) {
    boolean expired = keysNewerThan(MAX_AGE) == null;
    Checked cached = checkCached(signed);
    if (cached == null) {
      return fetchAndCheck(expired ? Reason.EXPIRED : Reason.UNKNOWN_KEY, signed, heldBytes);
    }
    if (!expired || !refreshing.compareAndSet(false, true)) {
      return cached;
    }
    try {
      return fetchAndCheck(Reason.EXPIRED, signed, heldBytes) instanceof Checked fresh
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
      return "Fetching jwks-url failed: " + cause + ".";
    }
    return keysNewerThan(MAX_AGE) == null
        ? null
        : "No key at jwks-url matched at the last fetch, and the next fetch has to wait.";
  }

  /** Null if the signature may be by a key that is not cached. */
  private @Nullable Checked checkCached(SignedBytes signed) {
    KeySet keys = keysNewerThan(MAX_AGE_IN_OUTAGE);
    if (keys == null) {
      return null;
    }
    boolean valid = keys.verifies(signed);
    String id = signed.keyId();
    return valid || (id != null && keys.has(id)) ? new Checked(valid) : null;
  }

  private Result fetchAndCheck(Reason reason, SignedBytes signed, int heldBytes) {
    ProviderFetchCoordinator.Outcome<KeySet> outcome =
        failures.around(
            source, () -> fetches.get(reason, heldBytes, host, download), fetches::lastingFailure);
    return switch (outcome) {
      case ProviderFetchCoordinator.Fetched(var keys) -> new Checked(keys.verifies(signed));
      case ProviderFetchCoordinator.RetryLater(var after) -> new Unavailable(after);
    };
  }

  private @Nullable KeySet keysNewerThan(Duration age) {
    Snapshot current = snapshot;
    return current != null && nanos.getAsLong() - current.fetchedAt() < age.toNanos()
        ? current.keys()
        : null;
  }

  private final class SnapshotCache implements FetchCache<Reason, KeySet> {
    @Override
    public @Nullable KeySet getIfFresh(Reason reason, long now) {
      return reason == Reason.EXPIRED ? keysNewerThan(MAX_AGE) : null;
    }

    /** Senders cannot hasten expiry, so its refresh needs no rate limit. */
    @Override
    public boolean isVerified(Reason reason) {
      return reason == Reason.EXPIRED;
    }

    @Override
    public void put(Reason reason, KeySet keys, long now) {
      snapshot = new Snapshot(keys, now);
    }
  }
}
