package dev.highwater.cluster.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.net.SocketException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.pem.PemContent;

/**
 * The certificate and key that the URL names. They are read at each use, so that a renewal needs no
 * restart. Thread-safe.
 */
final class ClientCertificateFiles {
  private static final int MAX_BYTES = 1 << 20;

  private final String certificate;
  private final String key;
  private final @Nullable String password;

  ClientCertificateFiles(Properties driver) {
    boolean hasTls = !"disable".equalsIgnoreCase(driver.getProperty("sslmode"));
    certificate = hasTls ? driver.getProperty("sslcert", "") : "";
    key = hasTls ? driver.getProperty("sslkey", "") : "";
    password = driver.getProperty("sslpassword");
  }

  /** The driver reads the other formats, and reports a key that is missing. */
  boolean hasPemKey() {
    try {
      return !certificate.isEmpty() && !key.isEmpty() && text(key).contains("PRIVATE KEY-----");
    } catch (IOException _) {
      return false;
    }
  }

  /** Why a PEM key or its certificate does not load, or null. */
  @Nullable String pemError() {
    try {
      if (hasPemKey()) {
        chain();
        pemKey();
      }
      return null;
    } catch (CertificateException e) {
      return e.getMessage();
    }
  }

  PrivateKey pemKey() throws CertificateException {
    try {
      return Objects.requireNonNull(PemContent.of(text(key)).getPrivateKey(password));
    } catch (IOException | RuntimeException e) {
      throw new CertificateException(
          "cannot load the key in "
              + key
              + "; an encrypted key needs sslpassword and the format PKCS #8 with AES",
          e);
    }
  }

  /** Starts with the node's own certificate. Empty if the URL names none. */
  List<X509Certificate> chain() throws CertificateException {
    if (key.matches("(?i).*\\.(p12|pfx)")) {
      return chainInKeyStore();
    }
    return certificate.isEmpty() ? List.of() : certificatesIn(certificate);
  }

  private List<X509Certificate> chainInKeyStore() throws CertificateException {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(
          new ByteArrayInputStream(read(key)), password == null ? null : password.toCharArray());
      // The only alias that the driver reads.
      Certificate[] chain = store.getCertificateChain("user");
      return chain == null ? List.of() : Stream.of(chain).map(X509Certificate.class::cast).toList();
    } catch (IOException | GeneralSecurityException e) {
      throw new CertificateException("cannot read a certificate from " + key, e);
    }
  }

  /** At least one. A PEM file may hold the key too. */
  static List<X509Certificate> certificatesIn(String file) throws CertificateException {
    try {
      String text = text(file);
      List<X509Certificate> found =
          text.contains("-----BEGIN CERTIFICATE-----")
              ? PemContent.of(text).getCertificates()
              : CertificateFactory.getInstance("X.509")
                  .generateCertificates(new ByteArrayInputStream(read(file)))
                  .stream()
                  .map(X509Certificate.class::cast)
                  .toList();
      if (found.isEmpty()) {
        throw new CertificateException("the file is empty");
      }
      return found;
    } catch (IOException | CertificateException | RuntimeException e) {
      throw new CertificateException("cannot read a certificate from " + file, e);
    }
  }

  /**
   * Returns what to add to the reason of a failed login, which may be nothing. With TLS 1.3 a
   * server refuses a certificate after the handshake, and its alert often loses a race with the
   * reset.
   */
  String hintFor(SQLException failure) {
    String pemError = pemError();
    if (pemError != null) {
      return "; " + pemError;
    }
    Throwable cause = failure.getCause();
    boolean wasCutOff =
        cause instanceof SSLException
            || cause instanceof EOFException
            || (cause != null && cause.getClass() == SocketException.class);
    try {
      List<X509Certificate> chain = chain();
      if (chain.isEmpty()) {
        return "";
      }
      chain.getFirst().checkValidity();
      return wasCutOff && !(cause != null && cause.getCause() instanceof CertificateException)
          ? "; the server may have refused the client certificate or its key"
          : "";
    } catch (CertificateExpiredException _) {
      return "; the client certificate has expired";
    } catch (CertificateNotYetValidException _) {
      return "; the client certificate is not valid yet";
    } catch (CertificateException _) {
      // The failure itself names a file that was needed.
      return "";
    }
  }

  private static String text(String file) throws IOException {
    return new String(read(file), ISO_8859_1);
  }

  private static byte[] read(String file) throws IOException {
    try (var in = new FileInputStream(file)) {
      return in.readNBytes(MAX_BYTES);
    }
  }
}
