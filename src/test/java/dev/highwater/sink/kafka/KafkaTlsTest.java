package dev.highwater.sink.kafka;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.aws.FakeSts;
import dev.highwater.hook.SourceRef;
import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.DeliveryOutcome;
import dev.highwater.sink.Sink;
import dev.highwater.sink.SinkFactoryInput;
import dev.highwater.sink.TestAttempts;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.testing.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests mutual TLS and IAM login against a real broker. */
@Tag("full")
class KafkaTlsTest {
  private static final String PASSWORD = "for-this-test";

  @TempDir private Path directory;

  @Test
  void verifiesBothCertificatesAndHostName() throws Exception {
    KeyStore keys = createKeys();
    String certificate = pem("CERTIFICATE", keys.getCertificate("mykey").getEncoded());
    String key = pem("PRIVATE KEY", keys.getKey("mykey", PASSWORD.toCharArray()).getEncoded());
    String ca = write("ca.pem", certificate);
    String identity = write("ours.pem", key + certificate);
    Map<String, String> broker =
        Map.of(
            "listener.name.sinks.ssl.keystore.type",
            "PEM",
            "listener.name.sinks.ssl.keystore.location",
            identity,
            "listener.name.sinks.ssl.truststore.type",
            "PEM",
            "listener.name.sinks.ssl.truststore.location",
            ca,
            "listener.name.sinks.ssl.client.auth",
            "required");
    try (var cluster = new EmbeddedKafkaCluster("SSL", broker)) {
      cluster.createTopic("hooks", Map.of());
      String server = cluster.bootstrapServer();
      assertThat(deliver(server, "ca-file", ca, "certificate-file", identity))
          .isInstanceOf(DeliveryOutcome.Delivered.class);
      assertThat(deliver(server, "ca-file", ca))
          .isEqualTo(
              new DeliveryOutcome.Transient(
                  "TLS failed: the server requires a client certificate", null));
      assertThat(deliver(server, "ca-file", write("empty.pem", "canary")).detail())
          .startsWith("ca-file or certificate-file does not load");
      assertThat(deliver(server, "certificate-file", identity))
          .isEqualTo(
              new DeliveryOutcome.Transient("TLS failed: the certificate is not trusted", null));
      String otherName = server.replace("127.0.0.1", "localhost");
      assertThat(deliver(otherName, "ca-file", ca, "certificate-file", identity))
          .isEqualTo(
              new DeliveryOutcome.Transient(
                  "TLS failed: the certificate is not for this host", null));
      assertThat(cluster.records("hooks")).hasSize(1);
    }
  }

  @Test
  void logsInToMskWithAnAssumedRole() throws Exception {
    KeyStore keys = createKeys();
    String certificate = pem("CERTIFICATE", keys.getCertificate("mykey").getEncoded());
    String key = pem("PRIVATE KEY", keys.getKey("mykey", PASSWORD.toCharArray()).getEncoded());
    String ca = write("ca.pem", certificate);
    String sinks = "listener.name.sinks.";
    Map<String, String> broker =
        Map.of(
            "sasl.enabled.mechanisms",
            "OAUTHBEARER",
            sinks + "ssl.keystore.type",
            "PEM",
            sinks + "ssl.keystore.location",
            write("broker.pem", key + certificate),
            sinks + "oauthbearer.sasl.jaas.config",
            SaslMechanism.AWS_MSK_IAM.module() + " required;",
            sinks + "oauthbearer.sasl.server.callback.handler.class",
            MskTokenValidator.class.getName());

    try (var sts = new FakeSts(directory);
        var cluster = new EmbeddedKafkaCluster("SASL_SSL", broker)) {
      cluster.createTopic("hooks", Map.of());
      Map<String, String> outcomes = new HashMap<>();
      for (String role : List.of("producer", "stranger", "forbidden")) {
        outcomes.put(
            role,
            deliver(
                    cluster.bootstrapServer(),
                    "ca-file",
                    ca,
                    "sasl",
                    "aws-msk-iam",
                    "region",
                    "eu-west-1",
                    "role-arn",
                    FakeSts.arn(role))
                .detail());
      }

      assertThat(outcomes.get("producer")).startsWith("partition ");
      assertThat(outcomes.get("stranger")).contains("the broker refuses the IAM identity");
      assertThat(outcomes.get("forbidden"))
          .isEqualTo(
              "authentication failed: cannot assume role-arn: STS returned AccessDenied (403)");
      assertThat(sts.calls()).contains("producer for pod");
      assertThat(cluster.records("hooks")).hasSize(1);
    }
  }

  private static DeliveryOutcome deliver(String server, String... more)
      throws InterruptedException {
    Map<String, String> settings = new HashMap<>();
    settings.put("bootstrap-servers", server);
    settings.put("topic", "hooks");
    settings.put("tls", "true");
    for (int i = 0; i < more.length; i += 2) {
      settings.put(more[i], more[i + 1]);
    }
    try (Sink sink =
        new KafkaSinkFactory(source -> EgressPolicy.ANY, OutboundProxy.NONE, InstantSource.system())
            .create(
                new SinkFactoryInput(
                    new SourceRef("acme", "stripe"), "stripe", "main", settings))) {
      return sink.deliver(TestAttempts.of(1, new byte[] {1}));
    }
  }

  /** The certificate covers 127.0.0.1 and no host name. */
  private KeyStore createKeys() throws Exception {
    Path file = directory.resolve("keys.p12");
    Process keytool =
        Programs.command(
                Programs.jdk("keytool"),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=broker",
                "-ext",
                "SAN=ip:127.0.0.1",
                "-storetype",
                "PKCS12",
                "-storepass",
                PASSWORD,
                "-keystore",
                file.toString())
            .inheritIO()
            .start();
    assertThat(keytool.waitFor(60, TimeUnit.SECONDS)).isTrue();
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (var in = Files.newInputStream(file)) {
      keys.load(in, PASSWORD.toCharArray());
    }
    return keys;
  }

  private static String pem(String what, byte[] bytes) {
    String base64 = Base64.getMimeEncoder(64, "\n".getBytes(US_ASCII)).encodeToString(bytes);
    return "-----BEGIN " + what + "-----\n" + base64 + "\n-----END " + what + "-----\n";
  }

  private String write(String name, String text) throws Exception {
    return Files.writeString(directory.resolve(name), text).toString();
  }
}
