package dev.highwater.cluster.encryption;

import static dev.highwater.cluster.encryption.PlantedSecrets.key;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.highwater.boot.BindingConfiguration;
import dev.highwater.boot.EncryptionConfiguration;
import dev.highwater.boot.ProxyConfiguration;
import dev.highwater.cluster.TestCluster;
import dev.highwater.cluster.TestNode;
import dev.highwater.retention.archive.ArchiveVerifier;
import dev.highwater.retention.backup.BackupVerifier;
import dev.highwater.retention.objectstore.BackupOrArchiveVerifier;
import dev.highwater.store.encryption.MissingKeyException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.util.FileSystemUtils;

/** One node with {@code wal: local}, through the life of its keys. */
@Tag("full")
class EncryptedNodeTest {
  private static final String KEYS = "highwater.encryption.keys";

  @Test
  void encryptsAnExistingStoreThenRotatesAndRestoresIt(@TempDir Path archive, @TempDir Path backups)
      throws IOException {
    try (var cluster =
        new TestCluster(
            "highwater.wal=local",
            "highwater.cluster",
            KEYS,
            "highwater.store.min-free=0",
            "highwater.erasure.cleanup-within=1s")) {
      TestNode node = cluster.a().start();
      var earlier = PlantedSecrets.plant(cluster, node, "earlier");
      assertThat(earlier.foundIn(node.dataDirectory())).isEqualTo(earlier.all());

      node.set(
              KEYS + "=" + key(1),
              "highwater.archive.to=" + archive,
              "highwater.archive.segment-age=1s")
          .restart();
      eventually(() -> earlier.foundIn(node.dataDirectory()).isEmpty());
      var later = PlantedSecrets.plant(cluster, node, "later");
      assertThat(later.foundIn(node.dataDirectory())).isEmpty();
      node.send("shop", "under the first key");
      eventually(() -> unpack(archive).contains("under the first key"));

      node.stop();
      // Or the archiver would wait a minute for its predecessor.
      FileSystemUtils.deleteRecursively(archive.resolve("owners"));
      node.set(
              KEYS + "=" + key(2) + "," + key(1),
              "highwater.erasure",
              "highwater.backup.to=" + backups,
              "highwater.backup.take-over-after=5s")
          .start();
      node.send("shop", "under the second key");
      eventually(() -> unpack(archive).contains("under the second key"));
      eventually(() -> !files(backups.resolve("manifests")).isEmpty());
      node.wipe();
      for (PlantedSecrets secrets : List.of(earlier, later)) {
        assertThat(secrets.foundIn(backups)).isEmpty();
        assertThat(unpack(archive)).doesNotContain(secrets.all());
      }

      node.set(KEYS + "=" + key(3));
      List<Path> before = files(backups);
      assertThatThrownBy(node::start)
          .hasStackTraceContaining("the backup manifests/")
          .hasRootCauseInstanceOf(MissingKeyException.class);
      assertThat(files(backups)).isEqualTo(before);
      assertThat(node.dataDirectory().resolve("db")).doesNotExist();
      assertThat(verify(node, BackupVerifier.class)).isFalse();
      assertThatThrownBy(() -> verify(node, ArchiveVerifier.class))
          .hasMessageContaining("is encrypted with key")
          .isExactlyInstanceOf(IOException.class);

      node.set(KEYS + "=" + key(2));
      assertThat(verify(node, BackupVerifier.class)).isTrue();
      assertThat(verify(node, ArchiveVerifier.class)).isTrue();
      node.start();
      earlier.assertUsable(cluster, node);
      later.assertUsable(cluster, node);
      node.api().get("/api/v1/hooks/" + earlier.hookId()).is(200);
    }
  }

  private static void eventually(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(2)).ignoreExceptions().until(condition);
  }

  private static boolean verify(TestNode node, Class<? extends BackupOrArchiveVerifier> kind)
      throws IOException {
    try (var context =
        new SpringApplicationBuilder(
                BindingConfiguration.class,
                EncryptionConfiguration.class,
                ProxyConfiguration.class,
                kind)
            .web(WebApplicationType.NONE)
            .run(node.arguments())) {
      return context.getBean(kind).run(_ -> {}, _ -> {});
    }
  }

  private static List<Path> files(Path directory) throws IOException {
    try (var all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> !file.getFileName().toString().startsWith("."))
          .sorted()
          .toList();
    }
  }

  /** The decompressed content of all segments. */
  private static String unpack(Path archive) throws IOException {
    var text = new StringBuilder();
    for (Path segment : files(archive.resolve("segments"))) {
      byte[] gzip = Files.readString(segment, ISO_8859_1).split("\n", 3)[2].getBytes(ISO_8859_1);
      try (var in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
        text.append(new String(in.readAllBytes(), ISO_8859_1));
      }
    }
    return text.toString();
  }
}
