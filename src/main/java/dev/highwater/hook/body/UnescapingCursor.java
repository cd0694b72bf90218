package dev.highwater.hook.body;

import dev.highwater.hook.HtmlEntities;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads text without its URL, JSON and HTML escapes, however they are nested, so that differently
 * escaped copies of a value read alike. That is lossy: backslashes vanish, and a space reads as a
 * plus.
 */
final class UnescapingCursor {
  /** What follows the ampersand. */
  private static final Pattern ENTITY =
      Pattern.compile("(?:#[xX](\\p{XDigit}{1,4})|#(\\d{1,5})|(" + HtmlEntities.NAME + "));");

  private final String text;
  private final Matcher entity;
  private int position;

  UnescapingCursor(String text) {
    this.text = text;
    this.entity = ENTITY.matcher(text);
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
    while (hasNext()) {
      if (next == '&' && entity.region(position, text.length()).lookingAt()) {
        position = entity.end();
        next = meaningOfEntity();
      } else if (next != '\\') {
        break;
      } else if (text.charAt(position) == 'u'
          && isHexPair(position + 1)
          && isHexPair(position + 3)) {
        position++;
        next = (char) (nextHexPair() << 8 | nextHexPair());
      } else {
        next = nextPercentDecoded();
      }
    }
    return next == ' ' ? '+' : next;
  }

  private char meaningOfEntity() {
    if (entity.group(3) != null) {
      return HtmlEntities.meaningOf(entity.group(3));
    }
    return (char)
        (entity.group(1) != null
            ? Integer.parseInt(entity.group(1), 16)
            : Integer.parseInt(entity.group(2)));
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
