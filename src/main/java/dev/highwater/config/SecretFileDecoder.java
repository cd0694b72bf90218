package dev.highwater.config;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;

/**
 * Decodes a file that holds a secret or token. It is UTF-8 unless a byte-order mark, as Windows
 * editors and PowerShell write one, says otherwise. No UTF-8 text starts with another encoding's
 * mark, so this never changes how a UTF-8 file is read.
 */
public final class SecretFileDecoder {
  /** Completes a message about a file that {@link #decode} refuses. */
  public static final String NOT_TEXT = "is not UTF-8 text; save it as UTF-8";

  /** The mark of UTF-32LE starts with that of UTF-16LE, so it comes first. */
  private static final List<Charset> MARKED =
      List.of(UTF_8, UTF_32LE, UTF_32BE, UTF_16LE, UTF_16BE);

  private SecretFileDecoder() {}

  /** Returns the text without its byte-order mark. */
  public static String decode(byte[] file) throws CharacterCodingException {
    for (Charset charset : MARKED) {
      byte[] mark = "\uFEFF".getBytes(charset);
      if (Arrays.equals(mark, Arrays.copyOf(file, Math.min(mark.length, file.length)))) {
        return decode(file, mark.length, charset);
      }
    }
    return decode(file, 0, UTF_8);
  }

  private static String decode(byte[] file, int start, Charset charset)
      throws CharacterCodingException {
    return charset
        .newDecoder()
        .decode(ByteBuffer.wrap(file, start, file.length - start))
        .toString();
  }
}
