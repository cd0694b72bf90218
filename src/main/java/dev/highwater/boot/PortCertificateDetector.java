package dev.highwater.boot;

import dev.highwater.notification.Diagnosis;
import dev.highwater.notification.Moment;
import dev.highwater.notification.Trouble;
import dev.highwater.notification.TroubleDetector;
import dev.highwater.notification.TroubleKind;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerSslBundle;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Detects that a port's own certificate has expired or soon will. A sender then fails in the TLS
 * handshake, which no count of requests shows. Spring's file watcher replaces the certificates of
 * reloaded bundles, and the notification thread reads them.
 */
public final class PortCertificateDetector implements TroubleDetector {
  private static final Logger log = LoggerFactory.getLogger(PortCertificateDetector.class);
  private static final Duration MAX_NOTICE = Duration.ofDays(14);

  /** ACME clients renew with a third of the lifetime left, so they are late by then. */
  private static final int NOTICES_IN_LIFETIME = 6;

  private final InstantSource wallClock;
  private final Map<String, X509Certificate> served = new ConcurrentSkipListMap<>();

  PortCertificateDetector(Environment environment, SslBundles bundles, InstantSource wallClock) {
    this.wallClock = wallClock;
    PortTlsSettings.byPort(environment).forEach((port, ssl) -> watch(port, ssl, bundles));
  }

  private void watch(String port, Ssl ssl, SslBundles bundles) {
    if (StringUtils.hasText(ssl.getBundle())) {
      watch(port, ssl.getBundle(), bundles);
    } else {
      read(port, WebServerSslBundle.get(ssl, bundles));
    }
    for (Ssl.ServerNameSslBundle named : ssl.getServerNameBundles()) {
      watch(port + " for " + named.serverName(), named.bundle(), bundles);
    }
  }

  private void watch(String port, String bundle, SslBundles bundles) {
    bundles.addBundleUpdateHandler(bundle, updated -> read(port, updated));
    read(port, bundles.getBundle(bundle));
  }

  /** Without an alias, Tomcat serves the first key. */
  private void read(String port, SslBundle bundle) {
    KeyStore keys = bundle.getStores().getKeyStore();
    if (keys == null) {
      return;
    }
    String chosen = bundle.getKey().getAlias();
    try {
      for (String alias : chosen != null ? List.of(chosen) : Collections.list(keys.aliases())) {
        if (keys.isKeyEntry(alias) && keys.getCertificate(alias) instanceof X509Certificate own) {
          served.put(port, own);
          return;
        }
      }
    } catch (KeyStoreException e) {
      throw new IllegalStateException("cannot read the certificate of the " + port, e);
    }
  }

  @EventListener(ApplicationReadyEvent.class)
  void logAtStart() {
    warnings().forEach(log::warn);
  }

  public List<String> warnings() {
    return troubles().stream()
        .filter(trouble -> trouble.diagnosis() != null)
        .map(Trouble::message)
        .toList();
  }

  @Override
  public List<Trouble> detect(Moment now) {
    return troubles();
  }

  List<Trouble> troubles() {
    return served.entrySet().stream()
        .flatMap(entry -> describe(entry.getKey(), entry.getValue()).stream())
        .toList();
  }

  private List<Trouble> describe(String port, X509Certificate certificate) {
    Instant now = wallClock.instant();
    Instant end = certificate.getNotAfter().toInstant();
    Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(), end);
    Duration notice = Collections.min(List.of(MAX_NOTICE, lifetime.dividedBy(NOTICES_IN_LIFETIME)));
    if (now.isBefore(end.minus(notice))) {
      return List.of();
    }
    Trouble expiring = trouble(TroubleKind.EXPIRING_CERTIFICATE, port, "is due for renewal", end);
    if (!now.isAfter(end)) {
      return List.of(expiring);
    }
    // The first stays open at its receivers until the renewal.
    return List.of(
        expiring.listed(null), trouble(TroubleKind.EXPIRED_CERTIFICATE, port, "has expired", end));
  }

  private static Trouble trouble(TroubleKind kind, String port, String state, Instant end) {
    String subject = "The certificate of the " + port + " ";
    String cause = "Clients refuse it after " + end + ", and their requests leave no trace here.";
    return Trouble.ofNode(kind, subject + state + ". " + cause, subject + "has been renewed.")
        .about(port.replace(' ', '-'))
        .listed(
            Diagnosis.of(
                subject + state,
                cause,
                "Renew it and restart the node. Only an SSL bundle with reload-on-update takes"
                    + " renewed files without a restart."));
  }
}
