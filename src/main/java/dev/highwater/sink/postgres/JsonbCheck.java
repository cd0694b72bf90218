package dev.highwater.sink.postgres;

import java.util.BitSet;
import java.util.HexFormat;

/**
 * Decides whether a body is offered to {@code jsonb}: strict JSON in UTF-8, without an escaped NUL
 * or half a surrogate pair. It copies nothing. The server has the last word, since the limits of
 * numbers and nesting are its own, but each body that it rejects costs a batch several statements.
 */
final class JsonbCheck {
  static final int NOT_JSON = -1;

  /** The server needs about a hundred bytes of memory for each value while it parses. */
  static final int MAX_VALUES = 2_000_000;

  /**
   * The server prints numbers without exponents, so 81 KB of them can exceed what it can return.
   */
  static final int MAX_ADDED_DIGITS = 16_000_000;

  private final byte[] text;
  private int at;
  private long addedDigits;

  private JsonbCheck(byte[] text) {
    this.text = text;
  }

  /** Returns the offset of the JSON text, which follows a byte order mark, or {@link #NOT_JSON}. */
  static int startOf(byte[] body) {
    var check = new JsonbCheck(body);
    int start = check.take("\u00ef\u00bb\u00bf") ? check.at : 0;
    return check.document() ? start : NOT_JSON;
  }

  private boolean document() {
    var isObject = new BitSet();
    int depth = 0;
    for (int values = 0; values < MAX_VALUES; values++) {
      if (depth > 0 && isObject.get(depth) && !(token('"') && string() && token(':'))) {
        return false;
      }
      boolean opensObject = token('{');
      if (opensObject || token('[')) {
        if (!token(opensObject ? '}' : ']')) {
          isObject.set(++depth, opensObject);
          continue;
        }
      } else if (!scalar()) {
        return false;
      }
      while (depth > 0 && token(isObject.get(depth) ? '}' : ']')) {
        depth--;
      }
      if (depth == 0) {
        skipSpace();
        return at == text.length;
      }
      if (!token(',')) {
        return false;
      }
    }
    return false;
  }

  private boolean scalar() {
    return take('"') ? string() : take("true") || take("false") || take("null") || number();
  }

  private boolean number() {
    take('-');
    if (!(take('0') || digits()) || (take('.') && !digits())) {
      return false;
    }
    if (!take('e') && !take('E')) {
      return true;
    }
    if (!take('+')) {
      take('-');
    }
    int start = at;
    if (!digits()) {
      return false;
    }
    long exponent = 0;
    for (int i = start; i < at && exponent <= MAX_ADDED_DIGITS; i++) {
      exponent = 10 * exponent + text[i] - '0';
    }
    addedDigits += exponent;
    return addedDigits <= MAX_ADDED_DIGITS;
  }

  private boolean digits() {
    int start = at;
    while (peek() >= '0' && peek() <= '9') {
      at++;
    }
    return at > start;
  }

  /** Reads from after the opening quote. */
  private boolean string() {
    while (true) {
      int next = peek();
      at++;
      if (next == '"') {
        return true;
      }
      if (next < ' ' || (next == '\\' && !escape()) || (next > 0x7F && !multibyte(next))) {
        return false;
      }
    }
  }

  private boolean escape() {
    if (!take('u')) {
      int escaped = peek();
      at++;
      return "\"\\/bfnrt".indexOf(escaped) >= 0;
    }
    char unit = hex();
    return Character.isHighSurrogate(unit)
        ? take("\\u") && Character.isLowSurrogate(hex())
        : unit != 0 && !Character.isLowSurrogate(unit);
  }

  /** Reads four hexadecimal digits; 0 if they are not there. */
  private char hex() {
    int unit = 0;
    for (int i = 0; i < 4; i++) {
      if (!HexFormat.isHexDigit(peek())) {
        return 0;
      }
      unit = unit << 4 | HexFormat.fromHexDigit(text[at++]);
    }
    return (char) unit;
  }

  /** Reads the rest of a character by RFC 3629, which excludes overlong forms and surrogates. */
  private boolean multibyte(int first) {
    int min = first == 0xE0 ? 0xA0 : first == 0xF0 ? 0x90 : 0x80;
    int max = first == 0xED ? 0x9F : first == 0xF4 ? 0x8F : 0xBF;
    return first >= 0xC2
        && first <= 0xF4
        && takeBetween(min, max)
        && (first < 0xE0 || takeBetween(0x80, 0xBF))
        && (first < 0xF0 || takeBetween(0x80, 0xBF));
  }

  private boolean token(char expected) {
    skipSpace();
    return take(expected);
  }

  private void skipSpace() {
    while (peek() == ' ' || peek() == '\n' || peek() == '\r' || peek() == '\t') {
      at++;
    }
  }

  private boolean take(String expected) {
    int start = at;
    for (int i = 0; i < expected.length(); i++) {
      if (!take(expected.charAt(i))) {
        at = start;
        return false;
      }
    }
    return true;
  }

  private boolean take(char expected) {
    return takeBetween(expected, expected);
  }

  private boolean takeBetween(int min, int max) {
    boolean found = peek() >= min && peek() <= max;
    at += found ? 1 : 0;
    return found;
  }

  private int peek() {
    return at < text.length ? text[at] & 0xFF : -1;
  }
}
