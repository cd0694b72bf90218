package dev.highwater.body;

import dev.highwater.hook.Headers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.ObjIntConsumer;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The declared compression of a body. Bodies are stored as received, so that signatures can be
 * checked. Inflation takes linear time and stops at a limit.
 */
public enum ContentEncoding {
  NONE,
  GZIP,
  DEFLATE;

  private static final int CHUNK_BYTES = 8 << 10;

  /** An empty member is work too, so a limit allows one member for each so many bytes. */
  private static final int BYTES_PER_MEMBER = 1024;

  /** The library keeps a gzip header's file name and comment, which have no length of their own. */
  private static final int MAX_HEADER_BYTES = 128 << 10;

  /**
   * The compression that the headers declare; null if there are several, or one that cannot be
   * inflated here. A value that is no content coding, such as {@code UTF-8}, is ignored.
   */
  public static @Nullable ContentEncoding of(Headers headers) {
    ContentEncoding found = NONE;
    for (String value : headers.all("content-encoding")) {
      for (String part : value.split(",", -1)) {
        ContentEncoding named =
            switch (part.strip().toLowerCase(Locale.ROOT)) {
              case "gzip", "x-gzip" -> GZIP;
              case "deflate" -> DEFLATE;
              case "br", "zstd", "compress", "x-compress", "dcb", "dcz", "aes128gcm", "exi" -> null;
              default -> NONE;
            };
        if (named == null || (named != NONE && found != NONE)) {
          return null;
        }
        found = named == NONE ? found : named;
      }
    }
    return found;
  }

  /** The same, but {@code NONE} if a proxy has inflated a gzip body and left the header. */
  public static @Nullable ContentEncoding of(Headers headers, byte[] body) {
    ContentEncoding declared = of(headers);
    return declared == GZIP && body.length > 0 && body[0] != 0x1F ? NONE : declared;
  }

  /** Whether the headers declare anything but {@code identity}, known or not. */
  static boolean isDeclared(Headers headers) {
    return headers.first("content-encoding") != null
        && headers.all("content-encoding").stream()
            .anyMatch(value -> !value.strip().equalsIgnoreCase("identity"));
  }

  /**
   * Measures the inflated size in constant memory.
   *
   * @return {@link Long#MAX_VALUE} if it exceeds the limit; -1 if the body is malformed
   */
  public long inflatedLength(byte[] body, long limit) {
    return inflatedLength(body, limit, (_, _) -> {});
  }

  /** The same, while a reader gets each piece of the output with its length. */
  public long inflatedLength(byte[] body, long limit, ObjIntConsumer<byte[]> reader) {
    if (this == NONE || body.length == 0) {
      return body.length;
    }
    try {
      return inflateMembers(body, limit, reader);
    } catch (IOException | IllegalArgumentException malformed) {
      return -1;
    }
  }

  /**
   * Inflates a body.
   *
   * @param length the result of {@link #inflatedLength}
   */
  public byte[] inflate(byte[] body, int length) {
    if (this == NONE || body.length == 0) {
      return body;
    }
    ByteBuffer plain = ByteBuffer.allocate(length);
    if (inflatedLength(body, Long.MAX_VALUE, (piece, n) -> plain.put(piece, 0, n)) != length) {
      throw new IllegalArgumentException("the body does not match its Content-Encoding");
    }
    return plain.array();
  }

  /** Inflates up to {@code limit} bytes of a body that may be incomplete or malformed. */
  public byte[] inflatePrefix(byte[] body, int limit) {
    if (this == NONE) {
      return Arrays.copyOf(body, Math.min(limit, body.length));
    }
    var plain = new ByteArrayOutputStream();
    var _ =
        inflatedLength(
            body, limit, (piece, n) -> plain.write(piece, 0, Math.min(n, limit - plain.size())));
    return plain.toByteArray();
  }

  /** A body may be several compressed streams in a row, and then padding. */
  private long inflateMembers(byte[] body, long limit, ObjIntConsumer<byte[]> reader)
      throws IOException {
    int end = body.length;
    while (end > 1 && "\0\r\n".indexOf(body[end - 1]) >= 0) {
      end--;
    }
    byte[] chunk = new byte[CHUNK_BYTES];
    long length = 0;
    for (int at = 0, members = 0; at < end; members++) {
      if (members > limit / BYTES_PER_MEMBER + 1) {
        return Long.MAX_VALUE;
      }
      var rest = new Rest(body, at);
      // Some senders leave out zlib's header, whose first four bits name the method.
      try (var inflater = new Inflater(/* nowrap= */ (body[at] & 0x0F) != 8);
          InputStream member =
              this == GZIP ? rest.asGzip() : new InflaterInputStream(rest, inflater)) {
        for (int n; (n = read(member, chunk, reader)) >= 0; ) {
          length += n;
          if (length > limit) {
            return Long.MAX_VALUE;
          }
        }
        if (inflater.needsDictionary()) {
          return -1;
        }
        at = body.length - rest.available() - inflater.getRemaining();
      }
    }
    return length;
  }

  /** Also passes on what precedes a fault, which the gzip stream counts but does not return. */
  private static int read(InputStream member, byte[] chunk, ObjIntConsumer<byte[]> reader)
      throws IOException {
    if (!(member instanceof GzipCompressorInputStream gzip)) {
      int n = member.read(chunk);
      reader.accept(chunk, Math.max(0, n));
      return n;
    }
    long before = gzip.getBytesRead();
    try {
      return gzip.read(chunk);
    } finally {
      reader.accept(chunk, (int) (gzip.getBytesRead() - before));
    }
  }

  /** A body from the start of one of its members. */
  private static final class Rest extends ByteArrayInputStream {
    Rest(byte[] body, int from) {
      super(body, from, body.length - from);
    }

    /** The JDK's stream cannot stop after a member, and recurses for each empty one. */
    InputStream asGzip() throws IOException {
      count = pos + Math.min(available(), MAX_HEADER_BYTES);
      var member = new GzipCompressorInputStream(this);
      count = buf.length;
      return member;
    }
  }
}
