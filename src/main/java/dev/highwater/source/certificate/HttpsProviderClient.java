package dev.highwater.source.certificate;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.highwater.hook.SourceRef;
import dev.highwater.net.OutboundProxy;
import dev.highwater.source.PlaidAccount;
import dev.highwater.source.ProviderClientFactory;
import dev.highwater.source.handshake.SubscriptionConfirmer;
import dev.highwater.source.signature.key.SenderKeys;
import dev.highwater.source.signature.x509.SigningCertificateSource;
import java.net.InetAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.TrustAnchor;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;

/**
 * Fetches certificates and key sets and confirms subscriptions over HTTPS. Creates no thread or
 * connection and loads no trust store before the first fetch.
 */
public final class HttpsProviderClient implements ProviderClientFactory {
  private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(3);
  private static final int HTTPS_PORT = 443;

  private final UrlFetcher fetcher;
  private final KeyServerClient keyServers;
  private final CertificateValidator validator;
  private final ProviderFetchCoordinator.Limits limits;
  private final InstantSource clock;
  private final LongSupplier nanos;
  private final KeySetFailures keySetFailures = new KeySetFailures();

  /**
   * What running sources have fetched, so that an edited source goes on with it during an outage.
   * An entry lasts as long as a source uses it.
   */
  private final Cache<KeyOrigin, SenderKeys> keysInUse =
      Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

  private final Cache<SourceRef, SigningCertificateSource> certificatesInUse =
      Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

  /**
   * @param server a key set's URL, or an account at Plaid
   */
  private record KeyOrigin(SourceRef source, Object server, boolean configured) {}

  /**
   * @param heap the maximum heap in bytes, from which the limit on waiting bodies is derived
   */
  public HttpsProviderClient(
      InstantSource clock,
      long heap,
      String userAgent,
      KeyServerPolicy keyServers,
      OutboundProxy proxy) {
    this(
        new HttpsFetcher(
                InetAddress::getAllByName,
                new Lazy<TlsSocketStrategy>(DefaultClientTlsStrategy::createDefault),
                HTTPS_PORT,
                SOCKET_TIMEOUT,
                userAgent)
            .through(proxy),
        keyServers,
        clock,
        heap);
  }

  private HttpsProviderClient(
      HttpsFetcher fetcher, KeyServerPolicy keyServers, InstantSource clock, long heap) {
    this(
        fetcher,
        fetcher.restrictedBy(keyServers),
        new CertificateValidator(new Lazy<>(HttpsProviderClient::authorities), clock),
        new ProviderFetchCoordinator.Limits(
            new FetchConcurrencyLimiter(), ProviderFetchWaiterLimit.forHeap(heap), FETCH_TIMEOUT),
        clock,
        System::nanoTime);
  }

  HttpsProviderClient(
      UrlFetcher fetcher,
      KeyServerClient keyServers,
      CertificateValidator validator,
      ProviderFetchCoordinator.Limits limits,
      InstantSource clock,
      LongSupplier nanos) {
    this.fetcher = fetcher;
    this.keyServers = keyServers;
    this.validator = validator;
    this.limits = limits;
    this.clock = clock;
    this.nanos = nanos;
  }

  public KeySetFailures keySetFailures() {
    return keySetFailures;
  }

  @Override
  public SigningCertificateSource certificates(SourceRef source) {
    return certificatesInUse.get(
        source,
        _ -> new CachingCertificateSource(source, limits, fetcher, validator, clock, nanos));
  }

  @Override
  public SubscriptionConfirmer subscriptions(SourceRef source) {
    return new CachingSubscriptionConfirmer(source, limits, fetcher, nanos);
  }

  @Override
  public SenderKeys keySet(SourceRef source, URI url, boolean configured) {
    return keysInUse.get(
        new KeyOrigin(source, url, configured),
        _ ->
            new CachingKeySet(
                source,
                limits,
                CachingKeySet.Server.ofKeySet(
                    url.getRawAuthority(),
                    () -> keyServers.call(new HttpGet(url), configured, KeySetReader::keysIn)),
                keySetFailures,
                nanos));
  }

  @Override
  public SenderKeys plaidKeys(SourceRef source, PlaidAccount account, boolean configured) {
    return keysInUse.get(
        new KeyOrigin(source, account, configured),
        _ ->
            new CachingKeySet(
                source,
                limits,
                CachingKeySet.Server.ofPlaid(new PlaidKeyClient(keyServers, account, configured)),
                keySetFailures,
                nanos));
  }

  /** The JVM's default trust anchors, which TLS also uses. */
  private static Set<TrustAnchor> authorities() {
    try {
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init((KeyStore) null);
      return Arrays.stream(trust.getTrustManagers())
          .filter(X509TrustManager.class::isInstance)
          .map(X509TrustManager.class::cast)
          .flatMap(manager -> Arrays.stream(manager.getAcceptedIssuers()))
          .map(authority -> new TrustAnchor(authority, null))
          .collect(Collectors.toUnmodifiableSet());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot read the JVM's trust store", e);
    }
  }
}
