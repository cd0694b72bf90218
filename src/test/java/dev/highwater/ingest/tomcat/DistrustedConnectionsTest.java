package dev.highwater.ingest.tomcat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.source.signature.TestCertificates;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

class DistrustedConnectionsTest {
  private static final char[] PASSWORD = TestCertificates.PASSWORD.toCharArray();
  private static final int RECORD_BYTES = 32 << 10;

  private final TestCertificates certificates =
      TestCertificates.create()
          .authority("ca")
          .authority("stranger-ca")
          .issue("ca", "partner", "CN=partner", "-validity", "3650");

  @Test
  void aCertificateIsCheckedAgainBeforeItsHandshakeHasEnded() throws Exception {
    SSLEngine client = certificates.client("ca", "partner").createSSLEngine();
    client.setUseClientMode(true);
    client.setEnabledProtocols(new String[] {"TLSv1.2"});
    client.beginHandshake();
    SSLEngine server = server();
    receive(server, flightOf(client));
    receive(client, flightOf(server));
    assertThat(DistrustedConnections.isRefused(server, trust("stranger-ca"))).isFalse();

    // Up to the client's ChangeCipherSpec and Finished.
    List<ByteBuffer> flight = flightOf(client);
    receive(server, flight.subList(0, flight.size() - 2));

    assertThat(server.getHandshakeStatus()).isEqualTo(HandshakeStatus.NEED_UNWRAP);
    assertThat(DistrustedConnections.isRefused(server, trust("stranger-ca"))).isTrue();
    assertThat(DistrustedConnections.isRefused(server, trust("ca"))).isFalse();
  }

  private SSLEngine server() throws Exception {
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store(certificates.keys("partner")), PASSWORD);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), new TrustManager[] {trust("ca")}, null);
    SSLEngine server = context.createSSLEngine();
    server.setUseClientMode(false);
    server.setNeedClientAuth(true);
    return server;
  }

  private X509TrustManager trust(String authority) throws Exception {
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store(certificates.trusting(authority)));
    return (X509TrustManager) trust.getTrustManagers()[0];
  }

  private static KeyStore store(Path file) throws Exception {
    return KeyStore.getInstance(file.toFile(), PASSWORD);
  }

  private static List<ByteBuffer> flightOf(SSLEngine engine) throws Exception {
    List<ByteBuffer> records = new ArrayList<>();
    while (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
      ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES);
      engine.wrap(ByteBuffer.allocate(0), record);
      records.add(record.flip());
    }
    return records;
  }

  private static void receive(SSLEngine engine, List<ByteBuffer> records) throws Exception {
    for (ByteBuffer record : records) {
      engine.unwrap(record, ByteBuffer.allocate(RECORD_BYTES));
      while (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
        engine.getDelegatedTask().run();
      }
    }
  }
}
