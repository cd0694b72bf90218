package dev.highwater.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.testing.HighwaterProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;

/** The jar loses its data directory and restores its backup. */
@Tag("full")
class LostDiskIT {
  private static final int HOOKS = 20;

  @TempDir Path home;

  @Test
  void aNodeThatLostItsDiskRestoresItsBackup() throws Exception {
    Path backups = Files.createDirectory(home.resolve("elsewhere"));
    // Port 1 is closed, so each hook becomes a dead letter after one attempt.
    HighwaterProcess.configure(
        home,
        """
        backup: {to: "%s", every: 10s, take-over-after: 5s}
        sources:
          shop:
            type: none
            sinks:
              - {name: out, type: http, url: "http://127.0.0.1:1/", retry: {attempts: 1}, breaker: {failures: 1000}}
        """
            .formatted(backups));
    long last;
    try (var highwater = HighwaterProcess.start(home)) {
      for (int i = 0; i < HOOKS; i++) {
        post(highwater, "kept " + i);
      }
      highwater.awaitEverythingDelivered();
      awaitBackupOf(highwater, Instant.now());
      post(highwater, "too late");
      last = highwater.queue("durableSeq");
      highwater.kill();
    }
    assertThat(FileSystemUtils.deleteRecursively(home.resolve("data"))).isTrue();

    try (var highwater = HighwaterProcess.start(home)) {
      assertThat(items(highwater, "/api/v1/hooks?limit=100").size()).isBetween(HOOKS, HOOKS + 1);
      assertThat(items(highwater, "/api/v1/dead-letters?limit=100").size())
          .isGreaterThanOrEqualTo(HOOKS);
      assertThat(highwater.queue("durableSeq")).isGreaterThan(last);
      assertThat(highwater.log()).contains("Restored backup manifests/");
      post(highwater, "new");
    }
  }

  private static void awaitBackupOf(HighwaterProcess highwater, Instant time) {
    await()
        .pollInterval(Duration.ofMillis(200))
        .until(
            () -> {
              JsonNode details = highwater.health("backup").get("details");
              String made = details.get("lastSuccess").asString();
              return made.endsWith("Z") && Instant.parse(made).isAfter(time);
            });
  }

  private static JsonNode items(HighwaterProcess highwater, String path) throws IOException {
    return highwater.operator(path).json().get("items");
  }

  private static void post(HighwaterProcess highwater, String body) throws Exception {
    try (var client = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(highwater.webhookUrl("shop"))
              .POST(BodyPublishers.ofString(body))
              .build();
      assertThat(client.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(201);
    }
  }
}
