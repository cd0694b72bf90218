package dev.highwater.config;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Decodes a file that holds a secret or token. It is UTF-8, or UTF-16 if it starts with that
 * byte-order mark, as PowerShell writes it.
 */
public final class SecretFileDecoder {
  /** Completes a message about a file that {@link #decode} refuses. */
  public static final String NOT_TEXT = "is not UTF-8 text; save it as UTF-8";

  private SecretFileDecoder() {}

  /** Returns the text without its byte-order mark. */
  public static String decode(byte[] file) throws CharacterCodingException {
    String text;
    try (var reader = new UnicodeReader(new ByteArrayInputStream(file))) {
      text = reader.readAllAsString();
    } catch (IOException e) {
      throw new CharacterCodingException();
    }
    // UTF-32, and UTF-16 without its mark, decode without an error but to another text.
    if (text.indexOf(0) >= 0) {
      throw new CharacterCodingException();
    }
    return text;
  }
}
