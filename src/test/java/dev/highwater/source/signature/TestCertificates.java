package dev.highwater.source.signature;

import static java.util.Objects.requireNonNull;

import dev.highwater.testing.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Generates test CAs, certificates and keys in one key store. */
public final class TestCertificates {
  public static final String PASSWORD = "for-this-test";

  private final Path file;

  private TestCertificates(Path file) {
    this.file = file;
  }

  /** Creates an empty temporary key store. */
  public static TestCertificates create() {
    try {
      Path directory = Files.createTempDirectory("certificates");
      directory.toFile().deleteOnExit();
      Path file = directory.resolve("all.p12");
      file.toFile().deleteOnExit();
      return new TestCertificates(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public TestCertificates authority(String alias) {
    return add(alias, "CN=" + alias, "-ext", "bc:c");
  }

  /** Issues a certificate, with optional extra keytool arguments. */
  public TestCertificates issue(String authority, String alias, String subject, String... more) {
    List<String> options = new ArrayList<>(List.of("-signer", authority));
    options.addAll(List.of(more));
    return add(alias, subject, options.toArray(String[]::new));
  }

  private TestCertificates add(String alias, String subject, String... more) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Programs.jdk("keytool"),
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:+UseSerialGC",
                "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
                "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
                "-J-Dkeystore.pkcs12.macIterationCount=1",
                "-genkeypair",
                "-keyalg",
                "EC",
                "-alias",
                alias,
                "-dname",
                subject,
                "-storetype",
                "PKCS12",
                "-storepass",
                PASSWORD,
                "-keystore",
                file.toString()));
    command.addAll(List.of(more));
    try {
      Process keytool = Programs.command(command).inheritIO().start();
      if (!keytool.waitFor(120, TimeUnit.SECONDS) || keytool.exitValue() != 0) {
        throw new IllegalStateException("keytool could not generate " + alias);
      }
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  public X509Certificate of(String alias) {
    try {
      return (X509Certificate) requireNonNull(store(file).getCertificate(alias));
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A key store with that key and its chain only. */
  public Path keys(String alias) {
    try {
      KeyStore all = store(file);
      KeyStore one = empty();
      one.setKeyEntry(
          alias,
          all.getKey(alias, PASSWORD.toCharArray()),
          PASSWORD.toCharArray(),
          all.getCertificateChain(alias));
      return write(one, alias + "-keys.p12");
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A trust store with that authority only. */
  public Path trusting(String authority) {
    try {
      KeyStore trusted = empty();
      trusted.setCertificateEntry(authority, of(authority));
      return write(trusted, authority + "-trusted.p12");
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Creates a client context that trusts one CA and optionally presents a certificate. */
  public SSLContext client(String trusted, @Nullable String shown) {
    return client(trusted, shown, () -> {});
  }

  /** The same, with a step that runs in the handshake before the client sends its certificate. */
  public SSLContext client(String trusted, @Nullable String shown, Runnable midway) {
    try {
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store(trusting(trusted)));
      KeyManager[] keys = {};
      if (shown != null) {
        var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store(keys(shown)), PASSWORD.toCharArray());
        keys = new KeyManager[] {new FixedAliasKeyManager(shown, managers, midway)};
      }
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Presents its certificate regardless of the issuers that the server accepts. */
  private static final class FixedAliasKeyManager extends X509ExtendedKeyManager {
    private final String alias;
    private final X509ExtendedKeyManager keys;
    private final Runnable midway;

    FixedAliasKeyManager(String alias, KeyManagerFactory managers, Runnable midway) {
      this.midway = midway;
      this.alias = alias;
      this.keys = (X509ExtendedKeyManager) managers.getKeyManagers()[0];
    }

    @Override
    public String chooseEngineClientAlias(
        String[] types, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
      return alias;
    }

    @Override
    public String chooseClientAlias(
        String[] types, Principal @Nullable [] issuers, @Nullable Socket socket) {
      return alias;
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String of) {
      midway.run();
      return keys.getCertificateChain(of);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String of) {
      return keys.getPrivateKey(of);
    }

    @Override
    public String[] getClientAliases(String type, Principal @Nullable [] issuers) {
      return new String[] {alias};
    }

    @Override
    public String @Nullable [] getServerAliases(String type, Principal @Nullable [] issuers) {
      return null;
    }

    @Override
    public @Nullable String chooseServerAlias(
        String type, Principal @Nullable [] issuers, @Nullable Socket socket) {
      return null;
    }
  }

  private Path write(KeyStore store, String name) throws GeneralSecurityException, IOException {
    Path to = file.resolveSibling(name);
    try (var out = Files.newOutputStream(to)) {
      store.store(out, PASSWORD.toCharArray());
    }
    to.toFile().deleteOnExit();
    return to;
  }

  private static KeyStore empty() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private static KeyStore store(Path file) throws GeneralSecurityException, IOException {
    return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
  }
}
