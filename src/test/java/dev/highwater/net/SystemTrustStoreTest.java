package dev.highwater.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.source.certificate.TestPki;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("fast")
class SystemTrustStoreTest {
  @TempDir Path directory;

  @Test
  void takesTheFirstBundleThatHasContent() throws IOException {
    Path empty = Files.createFile(directory.resolve("empty"));
    Path first = Files.writeString(directory.resolve("first"), "x");
    Path second = Files.writeString(directory.resolve("second"), "x");
    var usual = List.of(directory.resolve("missing"), directory, empty, first, second);

    assertThat(SystemTrustStore.find(null, usual)).isEqualTo(first);
    assertThat(SystemTrustStore.find("", usual)).isEqualTo(first);
    assertThat(SystemTrustStore.find(second.toString(), usual)).isEqualTo(second);
    assertThat(SystemTrustStore.find(directory + "/mistyped", usual)).isNull();
  }

  @Test
  void yieldsToTheTrustStoreOfTheUserOrTheRuntime() throws IOException {
    var system = new Properties();
    system.setProperty("java.home", directory.toString());
    assertThat(SystemTrustStore.isChosen(system)).isFalse();

    system.setProperty("javax.net.ssl.trustStore", "own.p12");
    assertThat(SystemTrustStore.isChosen(system)).isTrue();

    system.remove("javax.net.ssl.trustStore");
    Files.createFile(Files.createDirectories(directory.resolve("lib/security")).resolve("cacerts"));
    assertThat(SystemTrustStore.isChosen(system)).isTrue();
  }

  @Test
  void aTypeWithoutAFileLeavesTheSystemsCasInUse() {
    var system = new Properties();
    system.setProperty("java.home", directory.toString());
    system.setProperty("javax.net.ssl.trustStoreType", "JKS");

    assertThat(SystemTrustStore.isChosen(system)).isFalse();
  }

  @Test
  void warnsWhenAnUnreadableTrustStoreLeavesNoCa() throws IOException {
    Path own = directory.resolve("own.p12");
    var system = new Properties();
    system.setProperty("java.home", directory.toString());
    system.setProperty("javax.net.ssl.trustStore", own.toString());
    assertThat(SystemTrustStore.warningAboutChoice(system)).contains(own + ", which cannot be");

    Files.createFile(own);
    assertThat(SystemTrustStore.warningAboutChoice(system)).isNull();

    // The name for a store without a file, such as a PKCS #11 token.
    system.setProperty("javax.net.ssl.trustStore", "NONE");
    assertThat(SystemTrustStore.warningAboutChoice(system)).isNull();
  }

  @Test
  void aNamedPemFileIsReadAsSuchByItsAbsolutePath() throws IOException {
    Path pem = Files.writeString(directory.resolve("ca.crt"), TestPki.authority("own").pem());
    var system = new Properties();
    system.setProperty(
        "javax.net.ssl.trustStore", Path.of("").toAbsolutePath().relativize(pem).toString());

    SystemTrustStore.adaptChoice(system);

    assertThat(Path.of(system.getProperty("javax.net.ssl.trustStore")).normalize()).isEqualTo(pem);
    assertThat(system).containsEntry("javax.net.ssl.trustStoreType", "PEM-BUNDLE");
    assertThat(SystemTrustStore.warningAboutChoice(system)).isNull();
  }

  @Test
  void warnsWhenTheStoresPasswordIsMissingOrWrong() throws Exception {
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("own", TestPki.authority("own").certificate());
    try (var out = Files.newOutputStream(directory.resolve("own.p12"))) {
      store.store(out, "right".toCharArray());
    }
    var system = new Properties();
    system.setProperty("javax.net.ssl.trustStore", directory.resolve("own.p12").toString());
    assertThat(SystemTrustStore.warningAboutChoice(system)).contains("trustStorePassword");

    system.setProperty("javax.net.ssl.trustStorePassword", "wrong");
    assertThat(SystemTrustStore.warningAboutChoice(system)).contains("trustStorePassword");

    system.setProperty("javax.net.ssl.trustStorePassword", "right");
    assertThat(SystemTrustStore.warningAboutChoice(system)).isNull();
  }

  @Test
  void trustsEveryCertificateAmongCommentsAndDamagedOnes()
      throws GeneralSecurityException, IOException {
    X509Certificate[] known = {
      TestPki.authority("one").certificate(), TestPki.authority("another").certificate()
    };
    String bundle =
        "# Főtanúsítvány\n"
            + pem(known[0].getEncoded())
            + pem(new byte[] {1, 2, 3})
            + "subject=/CN=another\n"
            + pem(known[1].getEncoded()).replace("\n", "\r\n");

    assertThat(trusted(bundle)).containsExactlyInAnyOrder(known[0], known[1]);
  }

  @Test
  void leavesOutAnExpiredCertificate() throws GeneralSecurityException, IOException {
    TestPki.Identity valid = TestPki.authority("valid");
    TestPki.Identity expired =
        TestPki.issue(
            valid,
            "expired",
            Instant.parse("2020-01-01T00:00:00Z"),
            Instant.parse("2021-01-01T00:00:00Z"));

    assertThat(trusted(expired.pem() + "\n" + valid.pem())).containsExactly(valid.certificate());
  }

  private static X509Certificate[] trusted(String bundle)
      throws GeneralSecurityException, IOException {
    var store = KeyStore.getInstance("PEM-BUNDLE", new SystemTrustStore.PemBundleProvider());
    store.load(new ByteArrayInputStream(bundle.getBytes(StandardCharsets.UTF_8)), null);
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return ((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers();
  }

  private static String pem(byte[] encoded) {
    return "-----BEGIN CERTIFICATE-----\n"
        + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded)
        + "\n-----END CERTIFICATE-----\n";
  }
}
