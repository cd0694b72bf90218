package dev.highwater.cluster.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.cluster.ClusterProperties;
import dev.highwater.cluster.TestDatabase;
import dev.highwater.cluster.TestPostgres;
import dev.highwater.sink.TestTls;
import dev.highwater.source.certificate.TestPki;
import dev.highwater.source.signature.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logs in to a real server with a client certificate. */
@Tag("full")
class CertificateLoginTest {
  @TempDir private static Path directory;
  private static TestPostgres server;
  private static TestDatabase tables;

  @BeforeAll
  static void startServer() throws Exception {
    var rsa = TestPki.issue(TestTls.AUTHORITY, "certified");
    byte[] key = rsa.keys().getPrivate().getEncoded();
    write("rsa.crt", rsa.pem());
    write("pkcs8.key", pem("PRIVATE KEY", key));
    // PKCS #8 wraps a key of this size in a header of 26 bytes.
    write("pkcs1.key", pem("RSA PRIVATE KEY", Arrays.copyOfRange(key, 26, key.length)));
    write("locked.key", pem("ENCRYPTED PRIVATE KEY", key));
    Files.setPosixFilePermissions(
        Files.write(directory.resolve("rsa.der"), key),
        PosixFilePermissions.fromString("rw-------"));

    var ec = TestCertificates.create().authority("ca").issue("ca", "user", "CN=certified");
    char[] password = TestCertificates.PASSWORD.toCharArray();
    var store = KeyStore.getInstance(ec.keys("user").toFile(), password);
    write(
        "ec.pem",
        pem("PRIVATE KEY", store.getKey("user", password).getEncoded())
            + TestPki.pem(ec.of("user")));

    var old =
        TestPki.issue(TestTls.AUTHORITY, "certified", Instant.EPOCH, Instant.ofEpochSecond(9));
    write("old.pem", old.pem() + pem("PRIVATE KEY", old.keys().getPrivate().getEncoded()));
    Files.write(
        directory.resolve("ca.p7b"),
        CertificateFactory.getInstance("X.509")
            .generateCertPath(List.of(TestTls.AUTHORITY.certificate()))
            .getEncoded("PKCS7"));
    write("other.pem", TestPki.authority("Other").pem());

    server =
        TestPostgres.startWithTls(
            directory,
            TestPki.pem(ec.of("ca")) + TestTls.AUTHORITY.pem(),
            "hostssl all certified 127.0.0.1/32 cert\n");
    tables = server.createDatabase();
    tables.execute("CREATE ROLE certified SUPERUSER LOGIN");
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          localhost | sslmode=verify-full&sslrootcert=~/ca.pem  | rsa.crt | pkcs8.key  | logged in
          localhost | sslmode=verify-full&sslrootcert=~/ca.pem  | rsa.crt | pkcs1.key  | logged in
          localhost | sslmode=verify-full&sslrootcert=~/ca.pem  | rsa.crt | rsa.der    | logged in
          localhost | sslmode=verify-full&sslrootcert=~/ca.pem  | ec.pem  | ec.pem     | logged in
          localhost | sslmode=verify-full&sslrootcert=~/ca.p7b  | rsa.crt | pkcs1.key  | logged in
          127.0.0.1 | sslmode=require                           | rsa.crt | pkcs1.key  | logged in
          127.0.0.1 | sslmode=verify-full&sslrootcert=~/ca.pem  | rsa.crt | pkcs1.key  | could not be verified
          localhost | sslmode=verify-ca&sslrootcert=~/other.pem | rsa.crt | pkcs1.key  | PKIX path
          localhost | ssl=true&sslrootcert=~/other.pem          | rsa.crt | pkcs1.key  | PKIX path
          localhost | sslrootcert=system                        | rsa.crt | pkcs1.key  | PKIX path
          localhost | sslmode=verify-ca&sslrootcert=~/lost.pem  | rsa.crt | pkcs1.key  | lost.pem
          localhost | sslmode=require                           | lost    | pkcs1.key  | cannot read a certificate
          localhost | sslmode=require                           | rsa.crt | locked.key | needs sslpassword
          localhost | sslmode=require                           | rsa.crt | old.pem    | refused the client certificate or its key
          localhost | sslmode=require                           | old.pem | old.pem    | the client certificate has expired
          """)
  void aLoginSucceedsOrNamesItsCause(
      String host, String tls, String certificate, String key, String result) {
    assertThat(logIn(connector(host, tls, certificate, key))).contains(result);
  }

  /** Loopback stands for a public address, so that nothing leaves this machine. */
  @ParameterizedTest
  @CsvSource({
    "true, localhost, '', add sslrootcert=FILE",
    "true, localhost, sslrootcert=~/ca.pem, logged in",
    "true, 127.0.0.1, sslrootcert=~/ca.pem, could not be verified",
    "true, 127.0.0.1, sslmode=prefer, logged in",
    "false, 127.0.0.1, '', logged in",
    "false, localhost, sslmode=verify-full, PKIX path"
  })
  void aPublicAddressIsVerifiedUnlessTheUrlStatesAMode(
      boolean isPublic, String host, String tls, String result) {
    var connector =
        new PrimaryConnector(settings(host, tls, "rsa.crt", "pkcs8.key"), _ -> isPublic);

    assertThat(logIn(connector)).contains(result);
  }

  @Test
  void theNextLoginUsesARenewedCertificate() throws Exception {
    write("own.pem", Files.readString(directory.resolve("old.pem")));
    var connector = connector("localhost", "sslmode=require", "own.pem", "own.pem");
    assertThat(logIn(connector)).contains("has expired");

    write("own.pem", Files.readString(directory.resolve("ec.pem")));
    assertThat(logIn(connector)).isEqualTo("logged in");
  }

  private static PrimaryConnector connector(
      String host, String tls, String certificate, String key) {
    return new PrimaryConnector(settings(host, tls, certificate, key));
  }

  private static ClusterProperties settings(
      String host, String tls, String certificate, String key) {
    String url =
        "postgres://%s:%d/%s?%s&sslcert=~/%s&sslkey=~/%s"
            .formatted(host, server.address().getPort(), tables.name(), tls, certificate, key)
            .replace("~", directory.toString());
    return new ClusterProperties(url, "certified", "", "a", Duration.ofSeconds(30));
  }

  private static String logIn(PrimaryConnector connector) {
    try (var _ = connector.connect()) {
      return "logged in";
    } catch (SQLException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private static String pem(String type, byte[] content) {
    return "-----BEGIN "
        + type
        + "-----\n"
        + Base64.getMimeEncoder().encodeToString(content)
        + "\n-----END "
        + type
        + "-----\n";
  }

  private static void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }
}
