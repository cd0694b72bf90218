package dev.highwater.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A line of a stream that takes no more memory than its bytes. As a string, an exported hook would
 * take several times that.
 *
 * @param chunks without the line feed
 * @param isPlain whether it is printable ASCII and ended with a line feed
 */
record ChunkedLine(List<byte[]> chunks, boolean isPlain) {

  /** Splits a stream into lines. For one thread. */
  static final class Splitter {
    private final InputStream in;
    private final Runnable beforeWaiting;
    private final byte[] buffer = new byte[64 * 1024];
    private int start;
    private int end;

    Splitter(InputStream in, Runnable beforeWaiting) {
      this.in = in;
      this.beforeWaiting = beforeWaiting;
    }

    /** Returns null at the end of the stream. */
    @Nullable ChunkedLine next() throws IOException {
      List<byte[]> chunks = new ArrayList<>();
      boolean isPlain = true;
      while (start < end || fill()) {
        int at = skipPlain(start);
        for (; at < end && buffer[at] != '\n'; at = skipPlain(at + 1)) {
          isPlain = false;
        }
        chunks.add(Arrays.copyOfRange(buffer, start, at));
        start = at + 1;
        if (at < end) {
          return new ChunkedLine(chunks, isPlain);
        }
      }
      return chunks.isEmpty() ? null : new ChunkedLine(chunks, false);
    }

    private int skipPlain(int from) {
      int at = from;
      while (at < end && (char) (buffer[at] - ' ') <= '~' - ' ') {
        at++;
      }
      return at;
    }

    private boolean fill() throws IOException {
      beforeWaiting.run();
      start = 0;
      end = in.read(buffer);
      return end >= 0;
    }
  }

  boolean startsWith(String text) {
    return new String(chunks.getFirst(), ISO_8859_1).startsWith(text);
  }

  InputStream open() {
    return new SequenceInputStream(
        Collections.enumeration(chunks.stream().map(ByteArrayInputStream::new).toList()));
  }
}
