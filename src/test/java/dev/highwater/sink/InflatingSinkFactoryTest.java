package dev.highwater.sink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.highwater.hook.Headers;
import dev.highwater.hook.SourceRef;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class InflatingSinkFactoryTest {
  private static final int MIB = 1 << 20;

  private final List<DeliveryAttempt> delivered = new CopyOnWriteArrayList<>();
  private final CountDownLatch hanging = new CountDownLatch(1);
  private final BodyMemoryBudget budget = new BodyMemoryBudget(4 * MIB);

  /** Records attempts. A sink whose name starts with {@code hangs} then blocks. */
  private final class RecordingSinkFactory implements SinkFactory {
    @Override
    public String type() {
      return "kept";
    }

    @Override
    public Sink create(SinkFactoryInput spec) {
      assertThat(spec.settings()).doesNotContainKey("inflate-max");
      boolean hangs = spec.name().startsWith("hangs");
      return new Sink() {
        @Override
        public DeliveryOutcome deliver(DeliveryAttempt attempt) throws InterruptedException {
          delivered.add(attempt);
          if (hangs) {
            hanging.await();
          }
          return new DeliveryOutcome.Delivered("kept");
        }

        @Override
        public void close() {}
      };
    }
  }

  private Sink sink(String name, Map<String, String> settings) {
    return sink("acme", name, settings);
  }

  private Sink sink(String tenant, String name, Map<String, String> settings) {
    Map<String, String> own = new HashMap<>(settings);
    var common = CommonSinkSettings.takeFrom(own);
    return new InflatingSinkFactory(new RecordingSinkFactory(), budget)
        .create(
            new SinkFactoryInput(
                new SourceRef(tenant, "stripe"),
                "none",
                name,
                common,
                own,
                _ -> null,
                ProviderSignature.NONE));
  }

  private static DeliveryAttempt compressed(int seq, byte[] body) {
    var bytes = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(bytes)) {
      gzip.write(body);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return TestAttempts.of(
        seq,
        bytes.toByteArray(),
        Headers.of("Content-Encoding", "gzip", "Content-MD5", "x", "Content-Type", "text/plain"));
  }

  @Test
  void inflatesOnlyForSinksWithInflateMax() throws Exception {
    DeliveryAttempt attempt = compressed(1, "hello".getBytes(UTF_8));
    sink("plain", Map.of()).deliver(attempt);
    assertThat(delivered.getLast()).isSameAs(attempt);
    sink("asks", Map.of("inflate-max", "1KB")).deliver(attempt);
    var content = delivered.getLast().hook().content();
    assertThat(content.body()).asString(UTF_8).isEqualTo("hello");
    assertThat(content.headers()).isEqualTo(Headers.of("Content-Type", "text/plain"));
    assertThat(content.id()).isEqualTo(attempt.hook().content().id());
  }

  @Test
  void passesUncompressedAndClaimedBodiesThrough() throws Exception {
    Sink inflating = sink("asks", Map.of("inflate-max", "1KB"));
    DeliveryAttempt plain = TestAttempts.of(1, new byte[4096]);
    inflating.deliver(plain);
    assertThat(delivered.getLast()).isSameAs(plain);
    DeliveryAttempt claimed =
        compressed(2, new byte[4096]).with(new ClaimCheckReference("https://h/c", "0"));
    inflating.deliver(claimed);
    assertThat(delivered.getLast()).isSameAs(claimed);
  }

  @Test
  void oversizedOrCorruptBodyFailsPermanently() throws Exception {
    Sink inflating = sink("asks", Map.of("inflate-max", "1KB"));
    assertThat(inflating.deliver(compressed(1, new byte[1024])))
        .isInstanceOf(DeliveryOutcome.Delivered.class);
    assertThat(inflating.deliver(compressed(2, new byte[1025])))
        .isEqualTo(new DeliveryOutcome.NotSent("the body inflates to more than inflate-max", true));
    DeliveryAttempt corrupt =
        TestAttempts.of(3, new byte[] {0x1F, (byte) 0x8B}, Headers.of("Content-Encoding", "gzip"));
    assertThat(inflating.deliver(corrupt))
        .isInstanceOfSatisfying(
            DeliveryOutcome.NotSent.class, outcome -> assertThat(outcome.isFailure()).isTrue());
    assertThat(delivered).hasSize(1);
  }

  @Test
  void aBodyWithAnUnknownOrOutdatedEncodingGoesAsItIs() throws Exception {
    Sink inflating = sink("asks", Map.of("inflate-max", "1KB"));
    for (String encoding : List.of("UTF-8", "br", "gzip")) {
      DeliveryAttempt attempt =
          TestAttempts.of(1, "{}".getBytes(UTF_8), Headers.of("Content-Encoding", encoding));
      inflating.deliver(attempt);
      assertThat(delivered.getLast()).isSameAs(attempt);
    }
  }

  @Test
  void stalledSinkLeavesMemoryForOtherSinks() throws Exception {
    Map<String, String> settings = Map.of("inflate-max", "1MB");
    Sink hangs = sink("hangs", settings);
    List<Thread> attempts =
        List.of(
            Thread.startVirtualThread(() -> deliver(hangs, compressed(1, new byte[MIB]))),
            Thread.startVirtualThread(() -> deliver(hangs, compressed(2, new byte[MIB]))));
    await().until(() -> delivered.size() == 1);
    assertThat(sink("well", settings).deliver(compressed(3, new byte[MIB])))
        .isInstanceOf(DeliveryOutcome.Delivered.class);
    assertThat(delivered).as("the second waits for the first").hasSize(2);
    hanging.countDown();
    for (Thread attempt : attempts) {
      attempt.join();
    }
    assertThat(delivered).hasSize(3);
  }

  @Test
  void manyStalledSinksLeaveMemoryForSmallerBodies() throws Exception {
    Map<String, String> settings = Map.of("inflate-max", "1MB");
    List<Thread> attempts = new ArrayList<>();
    var crowdedOut = new AtomicInteger();
    var counting = ScopedValue.where(BodyMemoryBudget.CROWDED_OUT, crowdedOut);
    for (int i = 0; i < 24; i++) {
      Sink hangs = sink("hangs" + i, settings);
      DeliveryAttempt attempt = compressed(i, new byte[MIB / 2]);
      attempts.add(Thread.startVirtualThread(() -> counting.run(() -> deliver(hangs, attempt))));
    }
    await().until(() -> delivered.size() == 7 && crowdedOut.get() == 17);
    Sink healthy = sink("well", settings);

    assertThat(
            CompletableFuture.supplyAsync(
                () -> deliver(healthy, compressed(99, new byte[MIB / 4]))))
        .succeedsWithin(Duration.ofSeconds(20));

    hanging.countDown();
    for (Thread attempt : attempts) {
      attempt.join();
    }
    assertThat(delivered).hasSize(25);
    assertThat(crowdedOut).hasValue(0);
  }

  @Test
  void stalledTenantLeavesMemoryForOtherTenants() throws Exception {
    Map<String, String> settings = Map.of("inflate-max", "1MB");
    Sink healthy = sink("other", "well", settings);
    List<Thread> attempts = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      Sink hangs = sink("hangs" + i, settings);
      DeliveryAttempt attempt = compressed(i, new byte[MIB]);
      attempts.add(Thread.startVirtualThread(() -> deliver(hangs, attempt)));
    }
    await().until(() -> delivered.size() == 1);
    assertThat(CompletableFuture.supplyAsync(() -> deliver(healthy, compressed(9, new byte[MIB]))))
        .succeedsWithin(Duration.ofSeconds(20));
    assertThat(delivered).as("the others wait for the first").hasSize(2);
    hanging.countDown();
    for (Thread attempt : attempts) {
      attempt.join();
    }
    assertThat(delivered).hasSize(6);
  }

  private static boolean deliver(Sink sink, DeliveryAttempt attempt) {
    try {
      return sink.deliver(attempt) instanceof DeliveryOutcome.Delivered;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Test
  void rejectsInvalidInflateMax() {
    for (String bad : List.of("5MB", "1B", "much")) {
      assertThatThrownBy(() -> sink("asks", Map.of("inflate-max", bad)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageStartingWith("inflate-max ");
    }
  }

  @Test
  void aStoredLimitAboveTheHeapsFailsOnlyTheBodiesThatDoNotFit() throws Exception {
    var common = CommonSinkSettings.takeFrom(new HashMap<>(Map.of("inflate-max", "16MB")));
    List<String> unmet = new ArrayList<>();
    var spec =
        new SinkFactoryInput(
            SourceRef.of("stripe"),
            "none",
            "audit",
            common,
            Map.of(),
            _ -> null,
            ProviderSignature.NONE,
            EventReader.NONE,
            unmet::add,
            null);

    try (Sink sink = new InflatingSinkFactory(new RecordingSinkFactory(), budget).create(spec)) {
      assertThat(unmet).singleElement().asString().contains("-Xmx");
      assertThat(sink.deliver(compressed(1, new byte[1_000])))
          .isInstanceOf(DeliveryOutcome.Delivered.class);
      assertThat(sink.deliver(compressed(2, new byte[8 * MIB])))
          .isInstanceOfSatisfying(
              DeliveryOutcome.Transient.class,
              failure -> {
                assertThat(failure.isRefusal()).isTrue();
                assertThat(failure.detail()).contains("-Xmx");
              });
    }
  }
}
