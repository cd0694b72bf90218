package dev.highwater.operator.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.hook.Headers;
import dev.highwater.hook.body.LazyDecodedBody;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds text in bodies as a person reads them: in any case, compression, charset or escaping. */
final class BodyText {

  /** Bounds the decoded copies of a body. */
  private static final int MAX_BYTES = 8 * 1024 * 1024;

  private static final Pattern JSON_ESCAPE =
      Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|([\"/\\\\]))");

  private final String wanted;

  BodyText(String text) {
    this.wanted = text.toLowerCase(Locale.ROOT);
  }

  boolean isIn(Headers headers, byte[] body) {
    var decoded =
        new LazyDecodedBody(
            headers, body.length > MAX_BYTES ? Arrays.copyOf(body, MAX_BYTES) : body);
    // A label can be wrong, so the form is also searched as UTF-8.
    return isInForm(decoded.formTextInNamedCharset()) || isInText(headers, decoded.text());
  }

  private boolean isInForm(@Nullable String form) {
    return form != null && (isIn(form) || isInJsonEscapes(form));
  }

  private boolean isInText(Headers headers, String text) {
    if (isIn(text)) {
      return true;
    }
    String type = headers.first("content-type");
    if (type != null && type.toLowerCase(Locale.ROOT).contains("x-www-form-urlencoded")) {
      text = decodeForm(text);
      if (isIn(text)) {
        return true;
      }
    }
    return isInJsonEscapes(text);
  }

  private boolean isInJsonEscapes(String text) {
    return text.indexOf('\\') >= 0
        && isIn(JSON_ESCAPE.matcher(text).replaceAll(BodyText::unescape));
  }

  private boolean isIn(String text) {
    return text.toLowerCase(Locale.ROOT).contains(wanted);
  }

  private static String decodeForm(String text) {
    try {
      return URLDecoder.decode(text, UTF_8);
    } catch (IllegalArgumentException notAForm) {
      return text;
    }
  }

  private static String unescape(MatchResult escape) {
    return Matcher.quoteReplacement(
        escape.group(1) == null
            ? escape.group(2)
            : Character.toString(Integer.parseInt(escape.group(1), 16)));
  }
}
