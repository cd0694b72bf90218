package dev.highwater.ingest;

import dev.highwater.Highwater;
import dev.highwater.cluster.TestConsumer;
import dev.highwater.operator.TestApiClient;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Senders at a node with {@code wal: local}. */
class LocalSenderTest extends SenderConformance {
  private static TestConsumer consumer;
  private static ConfigurableApplicationContext context;
  private static TestApiClient api;
  private static TestApiClient provider;

  @BeforeAll
  static void start(@TempDir Path home) {
    consumer = new TestConsumer();
    context =
        new SpringApplicationBuilder(Highwater.class)
            .run(
                "--server.port=0",
                "--management.server.port=0",
                "--highwater.shutdown.grace=0s",
                "--highwater.store.ballast=0",
                "--highwater.data-dir=" + home.resolve("data"),
                "--highwater.egress.stored-sources.allow=127.0.0.0/8");
    api = TestApiClient.forOperatorPort(port("management"));
    provider = TestApiClient.forPublicPort(port("server"));
  }

  @AfterAll
  static void stop() {
    context.close();
    consumer.close();
  }

  private static int port(String name) {
    return context.getEnvironment().getRequiredProperty("local." + name + ".port", Integer.class);
  }

  @Override
  TestApiClient api() {
    return api;
  }

  @Override
  TestApiClient provider() {
    return provider;
  }

  @Override
  TestConsumer consumer() {
    return consumer;
  }
}
