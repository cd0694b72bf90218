package dev.highwater.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import tools.jackson.core.JsonParser;

/** A decompressed body or form value, for readers that need more than the value at one path. */
public final class BodyText {
  private final BytesWithCharset text;

  BodyText(BytesWithCharset text) {
    this.text = text;
  }

  public static BodyText ofUtf8(byte[] bytes) {
    return new BodyText(BytesWithCharset.narrow(bytes, UTF_8));
  }

  /** The length in bytes. */
  public int length() {
    return text.length();
  }

  /** Without a byte-order mark. Malformed bytes become U+FFFD. */
  public String decode() {
    return new String(text.bytes(), text.start(), text.length(), text.charset());
  }

  /** Whether all bytes are characters of its charset. */
  public boolean isWellFormed() {
    return text.isWellFormed();
  }

  /** A parser with the tolerance and limits of filters. */
  public JsonParser jsonParser() {
    return text.parser(JsonDocument.LENIENT, text.trimmedEnd());
  }

  /**
   * Tells a form from a message such as {@code side=BUY price=5}, and from Base64 with its padding.
   */
  boolean looksUrlEncoded() {
    byte[] bytes = text.bytes();
    boolean hasValue = false;
    for (int i = text.start(), end = text.trimmedEnd(); i < end; i++) {
      if (bytes[i] >= 0 && bytes[i] <= ' ') {
        return false;
      }
      hasValue |= i > text.start() && bytes[i - 1] == '=' && bytes[i] != '=';
    }
    return hasValue;
  }
}
