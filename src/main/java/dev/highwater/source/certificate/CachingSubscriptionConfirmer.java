package dev.highwater.source.certificate;

import dev.highwater.hook.SourceRef;
import dev.highwater.source.handshake.SubscriptionConfirmer;
import dev.highwater.source.signature.x509.ValidatedProviderUrl;
import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confirms one source's subscriptions. A confirmation is cached for as long as its message could be
 * replayed, so a replay causes no fetch.
 */
final class CachingSubscriptionConfirmer implements SubscriptionConfirmer {
  private static final int BURST = 8;
  private static final Duration REFILL_PERIOD = Duration.ofSeconds(10);

  /** Covers the widest timestamp tolerance, a day in each direction. */
  private static final Duration CACHE_TTL = Duration.ofDays(2);

  private static final Logger log = LoggerFactory.getLogger(CachingSubscriptionConfirmer.class);

  private final SourceRef source;
  private final UrlFetcher fetcher;
  private final ProviderFetchCoordinator<ValidatedProviderUrl, Confirmed> fetches;

  CachingSubscriptionConfirmer(
      SourceRef source,
      ProviderFetchCoordinator.Limits limits,
      UrlFetcher fetcher,
      LongSupplier nanos) {
    this.source = source;
    this.fetcher = fetcher;
    this.fetches =
        new ProviderFetchCoordinator<>(
            source,
            "the subscription confirmation",
            limits,
            new ProviderFetchCoordinator.Rate(BURST, REFILL_PERIOD),
            nanos,
            (_, _) -> CACHE_TTL);
  }

  @Override
  public Result confirm(ValidatedProviderUrl url, int heldBytes) {
    var outcome = fetches.get(url, false, heldBytes, url.host(), () -> sendConfirmation(url));
    return switch (outcome) {
      case ProviderFetchCoordinator.Fetched<Confirmed>(var confirmed) -> confirmed;
      case ProviderFetchCoordinator.RetryLater<Confirmed>(var after) -> new Unavailable(after);
    };
  }

  private Confirmed sendConfirmation(ValidatedProviderUrl url) throws IOException {
    fetcher.fetch(url);
    log.info("Source {}: subscription confirmed at {}", source, url.host());
    return new Confirmed();
  }
}
