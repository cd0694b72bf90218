package dev.highwater.hook.body;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.hook.Headers;
import dev.highwater.hook.SourceRef;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class LargeBodyTurnsTest {
  private static final SourceRef SHOP = SourceRef.of("shop");

  private final LargeBodyTurns turns = new LargeBodyTurns(16, 256 << 20);

  @Test
  void aSecondLargeBodyWaitsWithoutItsCopiesAndASmallOnePasses() throws Exception {
    var started = new CompletableFuture<Boolean>();
    var finish = new CompletableFuture<Boolean>();
    var plain = new LazyDecodedBody(Headers.of(), new byte[100_000]);
    Thread.ofVirtual()
        .start(() -> turns.run(SHOP, plain, () -> started.complete(true) && finish.join()));
    started.join();

    byte[] zipped = gzip("{\"id\":\"a\"}" + " ".repeat(100_000));
    var compressed = new LazyDecodedBody(Headers.of("content-encoding", "gzip"), zipped);
    assertThat(compressed.scan(List.of("id")).isPresent()).isTrue();
    var second =
        new FutureTask<>(
            () -> turns.run(SHOP, compressed, () -> compressed.scan(List.of("id")).isPresent()));
    Thread waiting = Thread.ofPlatform().daemon().start(second);
    await().until(() -> waiting.getState() == Thread.State.WAITING);

    assertThat(compressed.heldBytes()).isEqualTo(zipped.length);
    assertThat(turns.run(SHOP, new LazyDecodedBody(Headers.of(), new byte[100]), () -> "small"))
        .isEqualTo("small");
    var smallZipped = new LazyDecodedBody(Headers.of("content-encoding", "gzip"), gzip("{}"));
    assertThat(turns.run(SHOP, smallZipped, () -> "small")).isEqualTo("small");
    finish.complete(true);
    assertThat(second.get()).isTrue();
  }

  @Test
  void costlyWorkWaitsEvenOnASmallBody() throws Exception {
    var small = new LazyDecodedBody(Headers.of(), new byte[100]);
    var finish = new CompletableFuture<Boolean>();
    var started = new LinkedBlockingQueue<String>();
    for (String name : List.of("first", "second")) {
      Thread thread =
          Thread.ofPlatform()
              .daemon()
              .start(() -> turns.run(SHOP, small, true, () -> started.add(name) && finish.join()));
      await().until(() -> thread.getState() == Thread.State.WAITING);
    }
    assertThat(started).containsExactly("first");

    finish.complete(true);
    await().until(() -> started.contains("second"));
  }

  @Test
  void aMediumBodyDoesNotWaitForAHugeOneOfAnotherSource() {
    var huge = new LazyDecodedBody(Headers.of(), new byte[1 << 20]);
    var medium = new LazyDecodedBody(Headers.of(), new byte[100_000]);

    String result =
        turns.run(
            SHOP,
            huge,
            () ->
                CompletableFuture.supplyAsync(
                        () -> turns.run(SourceRef.of("other"), medium, () -> "ran"))
                    .completeOnTimeout("waited", 30, TimeUnit.SECONDS)
                    .join());

    assertThat(result).isEqualTo("ran");
  }

  @Test
  void anotherSourceHasTheTurnOfABodyThatWaitsForAServer() {
    var body = new LazyDecodedBody(Headers.of(), new byte[100_000]);
    var other = new LazyDecodedBody(Headers.of(), new byte[100_000]);

    String result =
        turns.run(
            SHOP,
            body,
            () ->
                LargeBodyTurns.whileWaiting(
                    () ->
                        CompletableFuture.supplyAsync(
                                () -> turns.run(SourceRef.of("other"), other, () -> "ran"))
                            .completeOnTimeout("waited", 30, TimeUnit.SECONDS)
                            .join()));

    assertThat(result).isEqualTo("ran");
  }

  @Test
  void longWorkLetsAnotherSourceGoFirstAndThenGoesOn() {
    var body = new LazyDecodedBody(Headers.of(), new byte[100_000]);
    var other = new LazyDecodedBody(Headers.of(), new byte[100_000]);

    String result =
        turns.run(
            SHOP,
            body,
            () -> {
              var waiting =
                  CompletableFuture.supplyAsync(
                      () -> turns.run(SourceRef.of("other"), other, () -> "ran"));
              await()
                  .pollInSameThread()
                  .until(
                      () -> {
                        LargeBodyTurns.shareLongTurn();
                        return waiting.isDone();
                      });
              return waiting.join();
            });

    assertThat(result).isEqualTo("ran");
  }

  @Test
  void aLargeBodyPassesTheBurstOfAnotherSource() throws Exception {
    var finish = new CompletableFuture<Boolean>();
    var order = new LinkedBlockingQueue<String>();
    for (String source : List.of("burst", "burst", "burst", "other")) {
      var body = new LazyDecodedBody(Headers.of(), new byte[100_000]);
      Thread thread =
          Thread.ofPlatform()
              .daemon()
              .start(
                  () ->
                      turns.run(
                          SourceRef.of(source), body, () -> order.add(source) && finish.join()));
      await().until(() -> thread.getState() == Thread.State.WAITING);
    }

    finish.complete(true);

    assertThat(List.of(order.take(), order.take())).containsExactly("burst", "other");
  }

  private static byte[] gzip(String text) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }
}
