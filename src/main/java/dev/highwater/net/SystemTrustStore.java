package dev.highwater.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.security.UnrecoverableKeyException;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Makes the operating system's CAs the JVM's default trust store, on a runtime that has none of its
 * own, such as that of the Linux archive. A PEM file that the user names as the trust store is read
 * in the same way. The file is read when TLS is first set up.
 */
public final class SystemTrustStore {
  private static final String FILE = "javax.net.ssl.trustStore";
  private static final String TYPE = "javax.net.ssl.trustStoreType";
  private static final String PROVIDER = "javax.net.ssl.trustStoreProvider";
  private static final String PASSWORD = "javax.net.ssl.trustStorePassword";
  private static final int MAX_BYTES_BEFORE_PEM = 64 * 1024;
  private static final String PEM_BUNDLE = "PEM-BUNDLE";
  private static final String CONSEQUENCE =
      " Outgoing TLS connections fail unless they have their own trust store.";

  private static final List<Path> BUNDLES =
      List.of(
          Path.of("/etc/ssl/certs/ca-certificates.crt"), // Debian, Ubuntu, Alpine, Arch
          Path.of("/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem"), // RHEL, Fedora
          Path.of("/etc/pki/tls/certs/ca-bundle.crt"), // older RHEL, Amazon Linux
          Path.of("/etc/ssl/ca-bundle.pem"), // SUSE
          Path.of("/etc/ssl/cert.pem")); // Alpine

  private SystemTrustStore() {}

  /**
   * Call before the first use of TLS.
   *
   * @return a warning if the intended CAs will not be trusted, otherwise null
   */
  public static @Nullable String install() {
    if (isChosen(System.getProperties())) {
      adaptChoice(System.getProperties());
      return warningAboutChoice(System.getProperties());
    }
    String named = System.getenv("SSL_CERT_FILE");
    Path bundle = find(named, BUNDLES);
    if (bundle == null) {
      return (named == null || named.isEmpty()
              ? "This system has no CA certificates; install ca-certificates or set SSL_CERT_FILE."
              : "SSL_CERT_FILE names " + named + ", which is empty or cannot be read.")
          + CONSEQUENCE;
    }
    Security.addProvider(new PemBundleProvider());
    System.setProperty(FILE, bundle.toString());
    System.setProperty(TYPE, PEM_BUNDLE);
    System.clearProperty(PROVIDER);
    return null;
  }

  /**
   * Whether the user or the runtime has a trust store, which then wins. A type alone is none,
   * because the JDK loads nothing without a file.
   */
  static boolean isChosen(Properties system) {
    return system.containsKey(FILE)
        || runtimeHas(system, "cacerts")
        || runtimeHas(system, "jssecacerts");
  }

  static void adaptChoice(Properties system) {
    var file = new File(system.getProperty(FILE, ""));
    try (var in = new FileInputStream(file)) {
      // Tomcat would look for a relative path in a directory of its own.
      system.setProperty(FILE, file.getAbsolutePath());
      if (!system.containsKey(TYPE)
          && new String(in.readNBytes(MAX_BYTES_BEFORE_PEM), ISO_8859_1)
              .contains("-----BEGIN CERTIFICATE-----")) {
        Security.addProvider(new PemBundleProvider());
        system.setProperty(TYPE, PEM_BUNDLE);
      }
    } catch (IOException _) {
      // None is named, or a warning follows.
    }
  }

  /** The JDK silently replaces a file that it cannot read with cacerts, or else with nothing. */
  static @Nullable String warningAboutChoice(Properties system) {
    String named = system.getProperty(FILE);
    if (named == null || named.equals("NONE")) {
      return null;
    }
    var file = new File(named);
    if (!file.isFile() || !file.canRead()) {
      return FILE
          + " names "
          + named
          + ", which cannot be read."
          + (runtimeHas(system, "cacerts")
              ? " The runtime's CAs are trusted instead."
              : CONSEQUENCE);
    }
    return needsPassword(file, system.getProperty(PASSWORD))
        ? "No CA in "
            + named
            + " can be read; set -D"
            + PASSWORD
            + " to its password."
            + CONSEQUENCE
        : null;
  }

  /** Without its password, a store from keytool looks empty. */
  private static boolean needsPassword(File file, @Nullable String password) {
    try {
      return KeyStore.getInstance(
                  file, password == null || password.isEmpty() ? null : password.toCharArray())
              .size()
          == 0;
    } catch (IOException | GeneralSecurityException e) {
      return e.getCause() instanceof UnrecoverableKeyException;
    }
  }

  private static boolean runtimeHas(Properties system, String name) {
    return Files.exists(Path.of(system.getProperty("java.home"), "lib", "security", name));
  }

  /** A named file has no fallback, because it may be meant to narrow what is trusted. */
  static @Nullable Path find(@Nullable String named, List<Path> usual) {
    for (Path file : named == null || named.isEmpty() ? usual : List.of(Path.of(named))) {
      if (Files.isRegularFile(file) && Files.isReadable(file) && file.toFile().length() > 0) {
        return file;
      }
    }
    return null;
  }

  static final class PemBundleProvider extends Provider {
    private static final long serialVersionUID = 1L;

    PemBundleProvider() {
      super("Highwater", "1", "Reads a PEM file of CA certificates as a trust store");
      putService(
          new Service(this, "KeyStore", PEM_BUNDLE, PemBundleKeyStore.class.getName(), null, null) {
            @Override
            public Object newInstance(@Nullable Object parameter) {
              return new PemBundleKeyStore();
            }
          });
    }
  }
}
