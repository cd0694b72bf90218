package dev.highwater.sink.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.hook.SourceRef;
import dev.highwater.sink.BrokerProxy;
import dev.highwater.sink.DeliveryOutcome;
import dev.highwater.sink.ServerProcess;
import dev.highwater.sink.Sink;
import dev.highwater.sink.SinkFactoryInput;
import dev.highwater.sink.TestAttempts;
import dev.highwater.sink.TestTls;
import dev.highwater.sink.egress.EgressPolicy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real server closes the connection on a body above its limits. */
@Tag("full")
class RedisSizeLimitTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "+config, proto-max-bulk-len",
    "+config, client-query-buffer-limit",
    "+config, maxmemory-clients",
    "-config, proto-max-bulk-len",
    "-config, client-query-buffer-limit"
  })
  void anOversizedBodySparesTheOthersAndIsFinalOnlyOverAKnownLimit(String permission, String limit)
      throws Exception {
    try (var server =
            new ServerProcess(
                directory,
                "redis-server",
                "--bind",
                "127.0.0.1",
                "--port",
                "PORT",
                "--" + limit,
                limit.equals("maxmemory-clients") ? "8mb" : "2mb");
        var admin =
            new RedisTestClient(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
        Sink sink = sink(server.port())) {
      admin.execute("ACL", "SETUSER", "hooks", "on", ">right", "~*", "+@all", permission);
      List<Integer> sizes =
          IntStream.range(0, 40)
              .mapToObj(n -> n == 20 ? 9_000_000 : n % 9 == 0 ? 1_500_000 : 10)
              .toList();

      List<DeliveryOutcome> outcomes = TestAttempts.deliverAtOnce(sink, sizes);

      assertThat(outcomes.remove(20))
          .isEqualTo(
              permission.equals("+config")
                  ? DeliveryOutcome.Permanent.tooLarge(
                      "the body of 9000000 bytes exceeds the server's " + limit)
                  : DeliveryOutcome.Transient.refusal(
                      "connection lost on a body of 9000000 bytes; check the server's"
                          + " proto-max-bulk-len, client-query-buffer-limit and maxmemory-clients"));
      assertThat(outcomes).hasOnlyElementsOfType(DeliveryOutcome.Delivered.class);
      admin.execute("SELECT", "2");
      assertThat(admin.execute("XLEN", "hooks")).isEqualTo(39L);
    }
  }

  @ParameterizedTest
  @CsvSource({"proto-max-bulk-len, 2mb, 64mb", "maxmemory-clients, 2%, 50%"})
  void aBodyPassesOnceItsLimitIsRaised(String limit, String low, String high) throws Exception {
    try (var server =
            new ServerProcess(directory, "redis-server", "--bind", "127.0.0.1", "--port", "PORT");
        var admin =
            new RedisTestClient(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
        Sink sink = sink(server.port())) {
      admin.execute("ACL", "SETUSER", "hooks", "on", ">right", "~*", "+@all");
      admin.execute("CONFIG", "SET", "maxmemory", "100mb", limit, low);
      assertThat(sink.deliver(TestAttempts.of(1, new byte[3_000_000])).detail())
          .isEqualTo("the body of 3000000 bytes exceeds the server's " + limit);

      admin.execute("CONFIG", "SET", limit, high);

      assertThat(sink.deliver(TestAttempts.of(1, new byte[3_000_000])))
          .isInstanceOf(DeliveryOutcome.Delivered.class);
    }
  }

  @Test
  void aBodyThatFitsIsRetriedWhileOtherClientsHaveTheMemory() throws Exception {
    List<Socket> others = new ArrayList<>();
    try (var server =
            new ServerProcess(directory, "redis-server", "--bind", "127.0.0.1", "--port", "PORT");
        var admin =
            new RedisTestClient(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
        Sink sink = sink(server.port())) {
      admin.execute("ACL", "SETUSER", "hooks", "on", ">right", "~*", "+@all");
      admin.execute("CONFIG", "SET", "maxmemory-clients", "16mb");
      byte[] blocking =
          ("*3\r\n$5\r\nBLPOP\r\n$300000\r\n" + "k".repeat(300_000) + "\r\n$1\r\n0\r\n")
              .getBytes(US_ASCII);
      for (int i = 0; i < 20; i++) {
        others.add(new Socket(InetAddress.getLoopbackAddress(), server.port()));
        others.getLast().getOutputStream().write(blocking);
      }
      await().until(() -> admin.executeForText("INFO", "clients").contains("blocked_clients:20"));

      assertThat(sink.deliver(TestAttempts.of(1, new byte[12_000_000])))
          .isEqualTo(
              DeliveryOutcome.Transient.refusal(
                  "connection lost on a body of 12000000 bytes; check the server's"
                      + " maxmemory-clients"));
    } finally {
      for (Socket other : others) {
        other.close();
      }
    }
  }

  @Test
  void aBodyUnderOneMegabyteIsNoOutageUnderASmallLimitForClients() throws Exception {
    try (var server =
            new ServerProcess(directory, "redis-server", "--bind", "127.0.0.1", "--port", "PORT");
        var admin =
            new RedisTestClient(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
        Sink sink = sink(server.port())) {
      admin.execute("ACL", "SETUSER", "hooks", "on", ">right", "~*", "+@all");
      admin.execute("CONFIG", "SET", "maxmemory-clients", "500000");

      assertThat(sink.deliver(TestAttempts.of(1, new byte[499_000])))
          .isInstanceOfSatisfying(
              DeliveryOutcome.Transient.class, lost -> assertThat(lost.isRefusal()).isTrue());
      assertThat(sink.deliver(TestAttempts.of(2, new byte[990_000])))
          .isInstanceOf(DeliveryOutcome.Permanent.class);
    }
  }

  @Test
  void aLinkThatBreaksOnLongTransfersIsNoSizeLimit() throws Exception {
    try (var server =
            new ServerProcess(directory, "redis-server", "--bind", "127.0.0.1", "--port", "PORT");
        var admin =
            new RedisTestClient(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
        var link =
            new BrokerProxy(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
        Sink sink = sink(link.port())) {
      admin.execute("ACL", "SETUSER", "hooks", "on", ">right", "~*", "+@all", "-config");
      link.breakAfter(2_500_000);

      assertThat(sink.deliver(TestAttempts.of(1, new byte[3_000_000])))
          .isEqualTo(
              DeliveryOutcome.Transient.refusal(
                  "connection lost on a body of 3000000 bytes; check the server's"
                      + " proto-max-bulk-len, client-query-buffer-limit and maxmemory-clients"));

      link.breakAfter(Long.MAX_VALUE);
      assertThat(sink.deliver(TestAttempts.of(1, new byte[3_000_000])))
          .isInstanceOf(DeliveryOutcome.Delivered.class);
    }
  }

  @Test
  void aServerWithMemoryOnlyForSmallHooksIsNoOutage() throws Exception {
    try (var server =
            new ServerProcess(
                directory,
                "redis-server",
                "--bind",
                "127.0.0.1",
                "--port",
                "PORT",
                "--maxmemory",
                "4mb",
                // So that it is slow to shrink the buffer of the large command.
                "--hz",
                "1");
        var admin =
            new RedisTestClient(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
        Sink sink = sink(server.port())) {
      admin.execute("ACL", "SETUSER", "hooks", "on", ">right", "~*", "+@all");

      assertThat(sink.deliver(TestAttempts.of(1, new byte[10])))
          .isInstanceOf(DeliveryOutcome.Delivered.class);
      assertThat(sink.deliver(TestAttempts.of(2, new byte[5_000_000])))
          .isInstanceOfSatisfying(
              DeliveryOutcome.Transient.class, full -> assertThat(full.isRefusal()).isTrue());
      assertThat(sink.deliver(TestAttempts.of(3, new byte[10])))
          .isInstanceOf(DeliveryOutcome.Delivered.class);
    }
  }

  private static Sink sink(int port) {
    var settings =
        Map.of(
            "url",
            "redis://my_service:" + port + "/2",
            "username",
            "hooks",
            "password",
            "right",
            "stream",
            "hooks",
            "timeout",
            "2m");
    return new RedisSinkFactory(
            _ -> EgressPolicy.ANY, TestTls.BUNDLES, TestTls.dialer(true), Duration.ofMinutes(1))
        .create(new SinkFactoryInput(SourceRef.of("s"), "none", "main", settings));
  }
}
