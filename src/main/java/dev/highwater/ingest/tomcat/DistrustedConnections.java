package dev.highwater.ingest.tomcat;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SecureNioChannel;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the connections whose client certificate a reloaded trust store refuses, because only a
 * handshake checks it and a connection can last for days.
 */
final class DistrustedConnections {
  private static final Logger log = LoggerFactory.getLogger(DistrustedConnections.class);

  private DistrustedConnections() {}

  static void close(Set<SocketWrapperBase<NioChannel>> connections, X509TrustManager trust) {
    for (SocketWrapperBase<NioChannel> connection : connections) {
      SSLEngine engine =
          connection.getSocket() instanceof SecureNioChannel tls ? tls.getSslEngine() : null;
      if (engine != null && isRefused(engine, trust)) {
        log.warn(
            "Closing a connection from {} because its certificate is no longer trusted",
            connection.getRemoteAddr());
        connection.close();
      }
    }
  }

  static boolean isRefused(SSLEngine engine, X509TrustManager trust) {
    // In this order, because a handshake that ends meanwhile moves its certificate.
    return isRefused(engine.getHandshakeSession(), trust) || isRefused(engine.getSession(), trust);
  }

  private static boolean isRefused(@Nullable SSLSession session, X509TrustManager trust) {
    if (session == null) {
      return false;
    }
    try {
      X509Certificate[] chain =
          Stream.of(session.getPeerCertificates())
              .map(X509Certificate.class::cast)
              .toArray(X509Certificate[]::new);
      trust.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
      return false;
    } catch (SSLPeerUnverifiedException _) {
      return false;
    } catch (CertificateException _) {
      return true;
    }
  }
}
