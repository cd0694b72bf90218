package dev.highwater.body;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.hook.HeaderCharsetConverter;
import dev.highwater.hook.PercentDecoder;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits a form into fields in linear time, without copying values or attachments. Stops one field
 * after {@link LazyDecodedBody#MAX_FIELDS}, so that the caller sees the overflow.
 */
public final class FormParser {
  private static final int MAX_PART_HEADER_BYTES = 8192;
  private static final int MAX_SNIFFED_BYTES = 256;
  private static final int MAX_CHARSET_BYTES = 64;
  private static final Pattern FIRST_NAME = Pattern.compile("\\w[\\w.%+\\[\\]-]*=");
  private static final Pattern FURTHER_FORM = Pattern.compile("\\n" + FIRST_NAME);

  /** Mail libraries continue a long header on an indented line. */
  private static final Pattern FOLD = Pattern.compile("\\r?\\n[ \\t]");

  private FormParser() {}

  /** Null if the content type is not that of a form. */
  public static @Nullable List<FormField> parse(
      String contentType, BytesWithCharset body, Charset charset) {
    String type = contentType.toLowerCase(Locale.ROOT);
    if (isUrlEncoded(type)) {
      return urlEncoded(body.bytes(), body.start(), body.bytes().length, charset);
    }
    String boundary =
        type.startsWith("multipart/") ? MimeParameters.find(contentType, "boundary") : null;
    return boundary == null
        ? null
        : multipart(
            body.bytes(), body.start(), HeaderCharsetConverter.bytes("--" + boundary), charset);
  }

  /** A URL-encoded form that has a wrong label or a trailing line break; null for anything else. */
  public static @Nullable List<FormField> repair(String contentType, BytesWithCharset body) {
    if (body.looksLikeJson() || contentType.toLowerCase(Locale.ROOT).startsWith("multipart/")) {
      return null;
    }
    byte[] bytes = body.bytes();
    int end = body.trimmedEnd();
    String head =
        new String(bytes, body.start(), Math.min(body.length(), MAX_SNIFFED_BYTES), UTF_8);
    boolean flawed =
        isUrlEncoded(contentType) ? end < bytes.length : FIRST_NAME.matcher(head).lookingAt();
    return flawed
        ? urlEncoded(bytes, body.start(), end, MimeParameters.charset(contentType, UTF_8))
        : null;
  }

  /**
   * Whether the text is one form to its end. XML is not, nor is a URL-encoded form on each line,
   * nor is a multipart form that breaks off.
   */
  static boolean isWhole(String contentType, BytesWithCharset body) {
    int end = body.trimmedEnd();
    if (isUrlEncoded(contentType)) {
      int line = indexOf(body.bytes(), '\n', body.start(), end);
      return !body.looksLikeXml()
          && !FURTHER_FORM.matcher(new Latin1View(body.bytes(), line, end - line)).find();
    }
    int from = Math.max(0, end - MAX_PART_HEADER_BYTES);
    return new String(body.bytes(), from, end - from, ISO_8859_1)
        .contains("--" + MimeParameters.find(contentType, "boundary") + "--");
  }

  /** The charset that a form names in a field, as PayPal's IPN and browsers do; else UTF-8. */
  static Charset charsetNamedIn(List<FormField> fields) {
    for (FormField field : fields) {
      if ((field.isNamed("charset") || field.isNamed("_charset_"))
          && field.valueBytes() <= MAX_CHARSET_BYTES) {
        return MimeParameters.charset(";charset=" + field.value(), UTF_8);
      }
    }
    return UTF_8;
  }

  static boolean isUrlEncoded(String contentType) {
    return contentType.toLowerCase(Locale.ROOT).startsWith("application/x-www-form-urlencoded");
  }

  static List<FormField> urlEncoded(byte[] body, int start, int to, Charset charset) {
    List<FormField> fields = new ArrayList<>();
    for (int at = start; at < to && fields.size() <= LazyDecodedBody.MAX_FIELDS; ) {
      int end = indexOf(body, '&', at, to);
      int equals = indexOf(body, '=', at, end);
      int name = at;
      int value = Math.min(equals + 1, end);
      fields.add(
          new FormField(
              equals - name,
              () -> BytesWithCharset.narrow(PercentDecoder.decodeForm(body, name, equals), charset),
              value,
              end - value,
              () -> BytesWithCharset.narrow(PercentDecoder.decodeForm(body, value, end), charset)));
      at = end + 1;
    }
    return fields;
  }

  static byte @Nullable [] onlyValue(byte[] body, byte[] prefix) {
    boolean isOnly =
        body.length >= prefix.length
            && Arrays.equals(body, 0, prefix.length, prefix, 0, prefix.length)
            && indexOf(body, '&', 0, body.length) == body.length;
    return isOnly ? PercentDecoder.decodeForm(body, prefix.length, body.length) : null;
  }

  /** Lines may end in CRLF or LF. A part without a closing delimiter is left out. */
  private static List<FormField> multipart(
      byte[] body, int start, byte[] delimiter, Charset charset) {
    List<FormField> fields = new ArrayList<>();
    int part = -1;
    for (int line = start; line < body.length && fields.size() <= LazyDecodedBody.MAX_FIELDS; ) {
      int end = indexOf(body, '\n', line, body.length);
      int rest = line + delimiter.length;
      if (rest <= end && Arrays.equals(body, line, rest, delimiter, 0, delimiter.length)) {
        boolean last = rest + 2 <= end && body[rest] == '-' && body[rest + 1] == '-';
        if (isBlank(body, last ? rest + 2 : rest, end)) {
          if (part >= 0) {
            fields.add(part(body, part, line, charset));
          }
          if (last) {
            break;
          }
          part = end + 1;
        }
      }
      line = end + 1;
    }
    return fields;
  }

  private static FormField part(byte[] body, int from, int to, Charset fallback) {
    int line = from;
    boolean blank = false;
    while (line < to && !blank) {
      int end = indexOf(body, '\n', line, to);
      blank = isBlank(body, line, end);
      line = end + 1;
    }
    int value = Math.min(line, to);
    int end = Math.max(value, to - (body[to - 2] == '\r' ? 2 : 1));
    String name = null;
    Charset declared = fallback;
    String headers = new String(body, from, Math.min(value - from, MAX_PART_HEADER_BYTES), UTF_8);
    for (String header : FOLD.matcher(headers).replaceAll(" ").lines().toList()) {
      String lower = header.toLowerCase(Locale.ROOT);
      if (lower.startsWith("content-disposition:")) {
        name = MimeParameters.find(header, "name");
      } else if (lower.startsWith("content-type:")) {
        declared = MimeParameters.charset(header, fallback);
      }
    }
    Charset charset = declared;
    String fieldName = name == null ? "" : name;
    return new FormField(
        fieldName.length(),
        () -> new BytesWithCharset(fieldName.getBytes(UTF_8), 0, UTF_8),
        value,
        end - value,
        () -> BytesWithCharset.of(Arrays.copyOfRange(body, value, end), charset));
  }

  private static boolean isBlank(byte[] body, int from, int to) {
    for (int i = from; i < to; i++) {
      if (body[i] != '\r' && body[i] != ' ' && body[i] != '\t') {
        return false;
      }
    }
    return true;
  }

  /** Returns {@code to} if the byte is not found. */
  private static int indexOf(byte[] body, char wanted, int from, int to) {
    int at = from;
    while (at < to && body[at] != wanted) {
      at++;
    }
    return at;
  }
}
