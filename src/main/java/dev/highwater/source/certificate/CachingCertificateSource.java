package dev.highwater.source.certificate;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.highwater.hook.SourceRef;
import dev.highwater.source.signature.x509.CertificateUrl;
import dev.highwater.source.signature.x509.SigningCertificate;
import dev.highwater.source.signature.x509.SigningCertificateSource;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * Fetches and caches one source's certificates. Sources share no cache, so traffic to one cannot
 * affect another. Thread-safe.
 *
 * <p>Anyone can trigger a fetch, so the coordinator keeps its result only briefly. A certificate
 * that verifies a request is promoted to a cache that unverified traffic cannot evict from. It is
 * fetched again after a day or when it expires, and still serves if that fails.
 */
final class CachingCertificateSource implements SigningCertificateSource {
  /** Fetches of unverified certificates: a burst of 16, then 12 a minute. */
  private static final int BURST = 16;

  private static final Duration REFILL_PERIOD = Duration.ofSeconds(5);

  private static final int MAX_VERIFIED = 64;
  private static final Duration VERIFIED_TTL = Duration.ofHours(24);
  private static final Duration UNVERIFIED_TTL = Duration.ofMinutes(10);

  private record Verified(Found found, long freshUntil) {}

  private final UrlFetcher fetcher;
  private final CertificateValidator validator;
  private final InstantSource clock;
  private final LongSupplier nanos;
  private final Cache<CertificateUrl, Verified> verified =
      Caffeine.newBuilder().maximumSize(MAX_VERIFIED).executor(Runnable::run).build();
  private final ProviderFetchCoordinator<CertificateUrl, Result> fetches;

  CachingCertificateSource(
      SourceRef source,
      ProviderFetchCoordinator.Limits limits,
      UrlFetcher fetcher,
      CertificateValidator validator,
      InstantSource clock,
      LongSupplier nanos) {
    this.fetcher = fetcher;
    this.validator = validator;
    this.nanos = nanos;
    this.clock = clock;
    this.fetches =
        new ProviderFetchCoordinator<>(
            source,
            "the certificate",
            limits,
            new ProviderFetchCoordinator.Rate(BURST, REFILL_PERIOD),
            nanos,
            this::lifetimeOf);
  }

  @Override
  public Result find(CertificateUrl url, int heldBytes) {
    Verified known = verified.getIfPresent(url);
    if (known != null && nanos.getAsLong() - known.freshUntil() < 0) {
      return known.found();
    }
    return switch (fetches.get(url, known != null, heldBytes, url.url().host(), () -> fetch(url))) {
      case ProviderFetchCoordinator.Fetched<Result>(var result) -> result;
      case ProviderFetchCoordinator.RetryLater<Result>(var after) ->
          known == null ? new Unavailable(after) : known.found();
    };
  }

  private Result fetch(CertificateUrl url) throws IOException {
    Result result = validator.validate(fetcher.fetch(url.url()), url.names());
    // A changed certificate must verify a request before it is promoted.
    verified
        .asMap()
        .computeIfPresent(
            url, (_, old) -> old.found().equals(result) ? promoted(old.found()) : null);
    return result;
  }

  @Override
  public void markVerified(CertificateUrl url, SigningCertificate certificate) {
    var found = new Found(certificate);
    // The request may have been verified with a certificate that has been replaced since.
    if (verified.getIfPresent(url) == null
        && fetches.recent(url) instanceof ProviderFetchCoordinator.Fetched<Result>(var latest)
        && latest.equals(found)) {
      verified.put(url, promoted(found));
    }
  }

  /** An expired certificate that has verified requests may be renewed at any moment. */
  private Duration lifetimeOf(CertificateUrl url, Result result) {
    Duration left =
        result instanceof Found found ? untilExpiry(found, UNVERIFIED_TTL) : UNVERIFIED_TTL;
    return left.isZero() && verified.getIfPresent(url) == null ? UNVERIFIED_TTL : left;
  }

  private Verified promoted(Found found) {
    return new Verified(found, nanos.getAsLong() + untilExpiry(found, VERIFIED_TTL).toNanos());
  }

  private Duration untilExpiry(Found found, Duration max) {
    return Duration.ofMillis(
        Math.clamp(found.certificate().notAfter() - clock.millis(), 0, max.toMillis()));
  }
}
