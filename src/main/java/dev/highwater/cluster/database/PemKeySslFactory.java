package dev.highwater.cluster.database;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.postgresql.jdbc.SslMode;
import org.postgresql.ssl.BaseX509KeyManager;
import org.postgresql.ssl.DefaultJavaSSLFactory;
import org.postgresql.ssl.NonValidatingFactory;
import org.postgresql.ssl.WrappedFactory;

/**
 * Presents a PEM key in any common format. The driver's own factory reads only unencrypted PKCS #8
 * with RSA, and none together with the JVM's trust store. The driver creates one for each
 * connection, and checks the host name itself.
 */
public final class PemKeySslFactory extends WrappedFactory {
  private static final String SYSTEM_TRUST = "highwaterSystemTrust";

  /** Returns the properties with this factory, if it is needed and the URL chooses no other. */
  static Properties applyTo(Properties driver) {
    String chosen = driver.getProperty("sslfactory");
    boolean trustsSystem = DefaultJavaSSLFactory.class.getName().equals(chosen);
    var files = new ClientCertificateFiles(driver);
    // The driver minds unusable files only if the server asks for a certificate.
    if ((chosen != null && !trustsSystem) || !files.hasPemKey() || files.pemError() != null) {
      return driver;
    }
    var changed = (Properties) driver.clone();
    changed.setProperty("sslfactory", PemKeySslFactory.class.getName());
    changed.setProperty(SYSTEM_TRUST, Boolean.toString(trustsSystem));
    return changed;
  }

  public PemKeySslFactory(Properties driver)
      throws GeneralSecurityException, IOException, SQLException {
    var files = new ClientCertificateFiles(driver);
    List<X509Certificate> chain = files.chain();
    PrivateKey key = files.pemKey();
    var keys =
        new BaseX509KeyManager() {
          @Override
          public X509Certificate[] getCertificateChain(String alias) {
            return chain.toArray(X509Certificate[]::new);
          }

          @Override
          public PrivateKey getPrivateKey(String alias) {
            return key;
          }
        };
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(new KeyManager[] {keys}, trustManagers(driver), null);
    factory = context.getSocketFactory();
  }

  /** Where the driver looks without {@code sslrootcert}. */
  static Path defaultRootFile() {
    return Path.of(System.getProperty("user.home"), ".postgresql", "root.crt");
  }

  /** Trusts what the driver would. Null stands for the JVM's trust store. */
  private static TrustManager @Nullable [] trustManagers(Properties driver)
      throws GeneralSecurityException, IOException, SQLException {
    if (Boolean.parseBoolean(driver.getProperty(SYSTEM_TRUST))) {
      return null;
    }
    if (!SslMode.of(driver).verifyCertificate()) {
      return new TrustManager[] {new NonValidatingFactory.NonValidatingTM()};
    }
    String file = driver.getProperty("sslrootcert", defaultRootFile().toString());
    KeyStore roots = KeyStore.getInstance("PKCS12");
    roots.load(null, null);
    for (X509Certificate root : ClientCertificateFiles.certificatesIn(file)) {
      roots.setCertificateEntry("root-" + roots.size(), root);
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(roots);
    return trust.getTrustManagers();
  }
}
