package dev.highwater.hook.body;

import java.util.HexFormat;

/**
 * Reads text without its URL and JSON escapes, however they are nested, so that differently escaped
 * copies of a value read alike. That is lossy: backslashes vanish, and a space reads as a plus.
 */
final class UnescapingCursor {
  private final String text;
  private int position;

  UnescapingCursor(String text) {
    this.text = text;
  }

  static String unescape(String text) {
    var plain = new StringBuilder();
    for (var cursor = new UnescapingCursor(text); cursor.hasNext(); ) {
      plain.append(cursor.next());
    }
    return plain.toString();
  }

  /** The index in the text at which the next character, with its escapes, starts. */
  int position() {
    return position;
  }

  boolean hasNext() {
    return position < text.length();
  }

  char next() {
    char next = nextPercentDecoded();
    while (next == '\\' && hasNext()) {
      if (text.startsWith("u00", position) && isHexPair(position + 3)) {
        position += 3;
        next = nextHexPair();
      } else {
        next = nextPercentDecoded();
      }
    }
    return next == ' ' ? '+' : next;
  }

  private char nextPercentDecoded() {
    char next = text.charAt(position++);
    while (next == '%' && isHexPair(position)) {
      next = nextHexPair();
    }
    return next;
  }

  private boolean isHexPair(int at) {
    return at + 2 <= text.length()
        && HexFormat.isHexDigit(text.charAt(at))
        && HexFormat.isHexDigit(text.charAt(at + 1));
  }

  private char nextHexPair() {
    position += 2;
    return (char) HexFormat.fromHexDigits(text, position - 2, position);
  }
}
