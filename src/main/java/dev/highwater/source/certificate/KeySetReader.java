package dev.highwater.source.certificate;

import dev.highwater.source.signature.key.KeySet;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.text.ParseException;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** Reads the response of a {@code jwks-url} without buffering it. Single-use. */
final class KeySetReader extends FilterInputStream {
  /** Twice the size of Microsoft's set for bots. */
  static final int MAX_BYTES = 2 << 20;

  private static final byte[] GZIP_MAGIC = {0x1f, (byte) 0x8b};

  private long count;

  /** Kept because the parser reports every failure as malformed JSON. */
  private @Nullable IOException failure;

  private KeySetReader(InputStream body) {
    super(body);
  }

  static KeySet keysIn(int status, InputStream body) throws IOException {
    HttpsFetcher.requireOk(status);
    var in = new PushbackInputStream(body, GZIP_MAGIC.length);
    byte[] start = in.readNBytes(GZIP_MAGIC.length);
    in.unread(start);
    if (!Arrays.equals(start, GZIP_MAGIC)) {
      return parse(in);
    }
    // An object store serves a file as it was uploaded, whatever the client accepts.
    try (var decompressed = new GZIPInputStream(new KeySetReader(in))) {
      return parse(decompressed);
    } catch (ZipException | EOFException _) {
      throw new FetchFailedException("the key set is not valid gzip");
    }
  }

  private static KeySet parse(InputStream json) throws IOException {
    var reader = new KeySetReader(json);
    try {
      return KeySet.read(reader);
    } catch (ParseException e) {
      throw reader.failure != null
          ? reader.failure
          : new FetchFailedException(
              "the response is not a JWK Set, a JSON object with \"keys\"; if it is OpenID metadata, use its jwks_uri");
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    try {
      int read = in.read(buffer, offset, length);
      count += Math.max(read, 0);
      if (count > MAX_BYTES) {
        throw new FetchFailedException("the key set is longer than 2 MiB");
      }
      return read;
    } catch (IOException e) {
      failure = e;
      throw e;
    }
  }

  /** The parser closes its input at the end, but the fetcher owns the connection. */
  @Override
  public void close() {}
}
