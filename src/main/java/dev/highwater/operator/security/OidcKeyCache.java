package dev.highwater.operator.security;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import dev.highwater.net.OutboundProxy;
import dev.highwater.operator.security.OidcDiscovery.Published;
import java.io.IOException;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the signing keys and the metadata of an OpenID Connect issuer.
 *
 * <p>Any thread may call. A token whose key is cached never waits. Otherwise a thread of its own
 * fetches, and the callers share its result, including a failure: with Nimbus's own cache each
 * would wait out a timeout in turn. While the issuer is failing or slow, at most {@value
 * #MAX_WAITERS_IN_OUTAGE} callers wait, which leaves the port's other threads for configured
 * tokens.
 */
final class OidcKeyCache implements JWKSource<SecurityContext> {
  private static final Logger log = LoggerFactory.getLogger(OidcKeyCache.class);

  static final int MAX_WAITERS_IN_OUTAGE = 8;
  static final Duration MAX_AGE = Duration.ofMinutes(5);
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  /** A fetch that takes longer counts as an outage. */
  static final Duration SLOW_FETCH = Duration.ofSeconds(2);

  private record Fetch(CompletableFuture<Published> result, long startedAt) {}

  private record Cached(Published published, long fetchedAt) {}

  private final String issuer;
  private final OutboundProxy proxy;
  private final LongSupplier nanoTime;
  private final AtomicReference<@Nullable Fetch> inFlight = new AtomicReference<>();
  private final Semaphore outageWaiters = new Semaphore(MAX_WAITERS_IN_OUTAGE);
  private volatile @Nullable Cached cached;
  private volatile boolean failing;

  OidcKeyCache(String issuer, OutboundProxy proxy, LongSupplier nanoTime) {
    this.proxy = proxy;
    this.issuer = issuer;
    this.nanoTime = nanoTime;
  }

  @Override
  public List<JWK> get(JWKSelector selector, @Nullable SecurityContext context)
      throws KeySourceException {
    Published known = recent();
    if (known != null) {
      List<JWK> keys = selector.select(known.keys());
      if (!keys.isEmpty()) {
        return keys;
      }
    }
    return selector.select(fetch().keys());
  }

  /** The issuer's discovery document. */
  Map<String, Object> metadata() throws KeySourceException {
    Published known = recent();
    return (known == null ? fetch() : known).metadata();
  }

  private @Nullable Published recent() {
    Cached known = cached;
    return known != null && nanoTime.getAsLong() - known.fetchedAt() < MAX_AGE.toNanos()
        ? known.published()
        : null;
  }

  private Published fetch() throws KeySourceException {
    Fetch fetch = runningFetch();
    boolean limited = failing || !endsSoon(fetch);
    if (limited && !outageWaiters.tryAcquire()) {
      throw new KeySourceException("too many calls are waiting for the issuer");
    }
    try {
      return fetch.result().join();
    } catch (CompletionException e) {
      throw new KeySourceException(
          Objects.requireNonNullElse(
              Objects.requireNonNullElse(e.getCause(), e).getMessage(), "no answer"),
          e);
    } finally {
      if (limited) {
        outageWaiters.release();
      }
    }
  }

  private boolean endsSoon(Fetch fetch) {
    while (!fetch.result().isDone()) {
      long left = fetch.startedAt() + SLOW_FETCH.toNanos() - nanoTime.getAsLong();
      if (left <= 0) {
        return false;
      }
      fetch
          .result()
          .handle((_, _) -> true)
          .completeOnTimeout(false, left, TimeUnit.NANOSECONDS)
          .join();
    }
    return true;
  }

  private Fetch runningFetch() {
    var fetch = new Fetch(new CompletableFuture<>(), nanoTime.getAsLong());
    Fetch running = inFlight.compareAndExchange(null, fetch);
    if (running != null) {
      return running;
    }
    var _ = fetch.result().orTimeout(MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
    // A virtual thread would wait behind intake after each read.
    Thread.ofPlatform().daemon().name("highwater-oidc-keys").start(() -> refresh(fetch.result()));
    return fetch;
  }

  private void refresh(CompletableFuture<Published> result) {
    try {
      result.complete(load());
    } catch (IOException | ParseException | RuntimeException e) {
      result.completeExceptionally(e);
    }
  }

  /** Ends the fetch before its callers wake, so that their next call starts another. */
  private Published load() throws IOException, ParseException {
    try {
      Published published = OidcDiscovery.fetch(issuer, proxy);
      cached = new Cached(published, nanoTime.getAsLong());
      failing = false;
      return published;
    } catch (IOException | ParseException | RuntimeException e) {
      if (!failing) {
        log.warn(
            "Cannot fetch the signing keys of OpenID Connect issuer {}: {}", issuer, e.toString());
      }
      failing = true;
      throw e;
    } finally {
      inFlight.set(null);
    }
  }
}
