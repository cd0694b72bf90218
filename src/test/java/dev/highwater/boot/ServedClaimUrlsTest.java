package dev.highwater.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.hook.HookId;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class ServedClaimUrlsTest {
  @Test
  void anAttemptGetsItsUrlOnlyOnceTheNodeServes() {
    var urls = new ServedClaimUrls(_ -> "url");
    var url = new CompletableFuture<String>();
    Thread attempt =
        Thread.startVirtualThread(() -> url.complete(String.valueOf(urls.urlOf(new HookId(1, 1)))));
    await().until(attempt::getState, Thread.State.TIMED_WAITING::equals);
    assertThat(url).isNotDone();

    urls.start();

    assertThat(url.join()).isEqualTo("url");
  }
}
