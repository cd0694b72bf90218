package dev.highwater.retention.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The conformance suite for object stores. */
abstract class ObjectStoreContract {
  /** The store under test, initially empty. */
  abstract ObjectStore store();

  static UploadContent text(String text) {
    return UploadContent.of(text.getBytes(UTF_8));
  }

  String read(String name) throws IOException {
    try (var in = store().get(name)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  @Test
  void readsBackTheExactBytes() throws IOException {
    byte[] bytes = new byte[3_000_000];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) ((i * 31) >> 3);
    }

    assertThat(store().putIfAbsent("files/a", UploadContent.of(bytes))).isTrue();

    try (var in = store().get("files/a")) {
      assertThat(in.readAllBytes()).isEqualTo(bytes);
    }
  }

  @Test
  void partialReadReleasesItsConnection() throws IOException {
    store().putIfAbsent("files/a", UploadContent.of(new byte[3_000_000]));

    // More often than there are connections.
    for (int i = 0; i < 6; i++) {
      try (var in = store().get("files/a")) {
        assertThat(in.readNBytes(2)).hasSize(2);
      }
    }
  }

  @Test
  void nothingIsOverwritten() throws IOException {
    assertThat(store().putIfAbsent("owners/1/life", text("first"))).isTrue();

    assertThat(store().putIfAbsent("owners/1/life", text("second"))).isFalse();

    assertThat(read("owners/1/life")).isEqualTo("first");
  }

  @Test
  void listsSortedNamesByPrefix() throws IOException {
    for (String name : List.of("b/2", "a/1", "b/1", "b/10", "bc")) {
      store().putIfAbsent(name, text(name));
    }

    assertThat(store().list("b/")).containsExactly("b/1", "b/10", "b/2");
    assertThat(store().list("")).containsExactly("a/1", "b/1", "b/10", "b/2", "bc");
    assertThat(store().list("c")).isEmpty();
  }

  @Test
  void deleteIsIdempotent() throws IOException {
    store().putIfAbsent("a", text("a"));

    store().delete("a");
    store().delete("a");

    assertThat(store().list("")).isEmpty();
    assertThatIOException()
        .isThrownBy(() -> store().get("a").close())
        .isInstanceOf(FileNotFoundException.class);
    assertThat(store().putIfAbsent("a", text("anew"))).isTrue();
  }

  @Test
  void failedUploadLeavesNoObject() throws IOException {
    var broken = new UploadContent(1_000_000, FailingStream::new);

    assertThatIOException().isThrownBy(() -> store().putIfAbsent("files/a", broken));

    assertThat(store().list("")).doesNotContain("files/a");
    assertThat(store().putIfAbsent("files/a", text("whole"))).isTrue();
    assertThat(read("files/a")).isEqualTo("whole");
  }

  @Test
  void contentThatFailsDuringItsUploadIsNotBlamedOnTheLocation() {
    var broken =
        new UploadContent(
            1_000_000, FailingStream::new, () -> new ByteArrayInputStream(new byte[1_000_000]));

    assertThatIOException()
        .isThrownBy(() -> store().putIfAbsent("files/a", broken))
        .withMessage("the disk is gone");
  }

  private static final class FailingStream extends InputStream {
    private int left = 500_000;

    @Override
    public int read() throws IOException {
      return read(new byte[1], 0, 1);
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      left -= length;
      if (left < 0) {
        throw new IOException("the disk is gone");
      }
      return length;
    }
  }

  @Test
  void listsTheSizesBelowAPrefix() throws IOException {
    store().putIfAbsent("files/a", text("four"));
    store().putIfAbsent("files/b", text(""));
    store().putIfAbsent("manifests/c", text("other"));

    assertThat(store().sizes("files/")).isEqualTo(Map.of("files/a", 4L, "files/b", 0L));
  }
}
