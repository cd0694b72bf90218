package dev.highwater.sink.http.transport;

import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpRequest;

/**
 * The estimated bytes of a request's URL and headers in HTTP/2. Servers limit both each field and
 * their total.
 */
record RequestHeadSize(long longestField, long total) {
  /** nginx allows 8 KiB, or 4 before 1.19.7, and answers more by closing the connection. */
  static final RequestHeadSize SAFE = new RequestHeadSize(4 << 10, 4 << 10);

  static RequestHeadSize of(HttpRequest request) {
    long longest = request.getRequestUri().length();
    long total = longest;
    for (Header header : request.getHeaders()) {
      int field = header.getName().length() + encodedSize(header.getValue());
      longest = Math.max(longest, field);
      total += field;
    }
    return new RequestHeadSize(longest, total);
  }

  /** HPACK's Huffman code takes up to 30 bits for a byte that is not ASCII. */
  private static int encodedSize(String value) {
    return value.chars().map(c -> c < 0x7F ? 1 : 4).sum();
  }

  boolean exceeds(RequestHeadSize other) {
    return longestField > other.longestField || total > other.total;
  }

  RequestHeadSize max(RequestHeadSize other) {
    return new RequestHeadSize(
        Math.max(longestField, other.longestField), Math.max(total, other.total));
  }
}
