package dev.highwater.ingest.tomcat;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.apache.tomcat.util.net.SSLHostConfig;
import org.apache.tomcat.util.net.SSLHostConfigCertificate;
import org.apache.tomcat.util.net.SSLUtil;
import org.apache.tomcat.util.net.jsse.JSSEImplementation;
import org.apache.tomcat.util.net.jsse.JSSEUtil;
import org.jspecify.annotations.Nullable;

/**
 * Reports the client certificates that the port's trust manager refuses, and decides nothing
 * itself. Tomcat keeps neither the certificate nor the cause. Thread-safe.
 */
final class ReportingTrustManager extends X509ExtendedTrustManager {
  /** Bound by the channel whose handshake this thread runs. */
  static final ScopedValue<BiConsumer<X509Certificate, CertificateException>> LISTENER =
      ScopedValue.newInstance();

  /** Replaced by a reload, so that a handshake that began before it is checked by the new trust. */
  private volatile X509ExtendedTrustManager trust;

  private ReportingTrustManager(X509ExtendedTrustManager trust) {
    this.trust = trust;
  }

  /** Tomcat creates this by name, and asks it again whenever a bundle is reloaded. */
  public static final class Implementation extends JSSEImplementation {
    private final Map<String, ReportingTrustManager> byHostName = new ConcurrentHashMap<>();

    @Override
    public SSLUtil getSSLUtil(SSLHostConfigCertificate served) {
      return new JSSEUtil(served) {
        @Override
        public TrustManager @Nullable [] getTrustManagers() throws Exception {
          TrustManager[] all = super.getTrustManagers();
          String name = served.getSSLHostConfig().getHostName();
          // JSSE uses only the first.
          if (all == null || !(all[0] instanceof X509ExtendedTrustManager loaded)) {
            byHostName.remove(name);
            return all;
          }
          ReportingTrustManager manager =
              byHostName.computeIfAbsent(name, _ -> new ReportingTrustManager(loaded));
          manager.trust = loaded;
          return new TrustManager[] {manager};
        }
      };
    }

    /** Empty if the host has no trust store. */
    Optional<X509TrustManager> trustOf(SSLHostConfig host) {
      return Optional.ofNullable(byHostName.get(host.getHostName()));
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    try {
      trust.checkClientTrusted(chain, authType, engine);
    } catch (CertificateException e) {
      if (LISTENER.isBound()) {
        LISTENER.get().accept(chain[0], e);
      }
      throw e;
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    trust.checkClientTrusted(chain, authType, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    trust.checkClientTrusted(chain, authType);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    trust.checkServerTrusted(chain, authType, engine);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    trust.checkServerTrusted(chain, authType, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    trust.checkServerTrusted(chain, authType);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return trust.getAcceptedIssuers();
  }
}
