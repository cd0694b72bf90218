package dev.highwater.operator.search;

import dev.highwater.body.ContentEncoding;
import java.util.Arrays;
import java.util.function.Predicate;

/** Searches a compressed body in overlapping windows, and so in constant memory. */
final class InflatedWindows {
  private static final int WINDOW_BYTES = 128 << 10;

  /** Longer than a searched text with all its characters escaped. */
  private static final int OVERLAP_BYTES = 16 << 10;

  private final Predicate<byte[]> wanted;
  private final byte[] window = new byte[WINDOW_BYTES];
  private int length;
  private boolean isFound;

  private InflatedWindows(Predicate<byte[]> wanted) {
    this.wanted = wanted;
  }

  /** Whether a window of about the first so many bytes is wanted. */
  static boolean has(ContentEncoding encoding, byte[] body, long limit, Predicate<byte[]> wanted) {
    var windows = new InflatedWindows(wanted);
    var _ = encoding.inflatedLength(body, limit, windows::append);
    windows.search();
    return windows.isFound;
  }

  private void append(byte[] piece, int bytes) {
    if (length + bytes > window.length) {
      search();
      System.arraycopy(window, length - OVERLAP_BYTES, window, 0, OVERLAP_BYTES);
      length = OVERLAP_BYTES;
    }
    System.arraycopy(piece, 0, window, length, bytes);
    length += bytes;
  }

  private void search() {
    isFound = isFound || wanted.test(Arrays.copyOf(window, length));
  }
}
