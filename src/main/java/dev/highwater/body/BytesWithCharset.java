package dev.highwater.body;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** A body or form value with its detected charset. {@code start} skips a byte-order mark. */
public record BytesWithCharset(byte[] bytes, int start, Charset charset) {
  private static final int ANY = -1;

  /** Below this, the buffers of a stream would outweigh the copies. */
  private static final int MAX_TRANSCODED_AS_STRING = 16 << 10;

  /**
   * In other charsets, such as Shift_JIS, a backslash byte can be half of a character, so a
   * consumer that reads UTF-8 would see other JSON members than the verifier.
   */
  private static final Pattern UNAMBIGUOUS = Pattern.compile("UTF-.*|ISO-8859-.*|windows-125.");

  /** These switch alphabets by escapes in ASCII, so their text is valid UTF-8 too. */
  private static final Pattern SEVEN_BIT = Pattern.compile("ISO-2022-|iso2022jp|windows-5022");

  /**
   * Trusts the bytes before the label, because HTTP clients often declare a default charset that
   * they did not use.
   *
   * @param declared used only if the bytes are not Unicode
   */
  public static BytesWithCharset of(byte[] bytes, Charset declared) {
    if (startsWith(bytes, 0, 0, 0xFE, 0xFF)) {
      return new BytesWithCharset(bytes, 4, UTF_32BE);
    }
    if (startsWith(bytes, 0xFF, 0xFE, 0, 0)) {
      return new BytesWithCharset(bytes, 4, UTF_32LE);
    }
    if (startsWith(bytes, 0xFE, 0xFF)) {
      return new BytesWithCharset(bytes, 2, UTF_16BE);
    }
    if (startsWith(bytes, 0xFF, 0xFE)) {
      return new BytesWithCharset(bytes, 2, UTF_16LE);
    }
    // JSON starts with an ASCII character, so its zero bytes give the encoding away.
    if (startsWith(bytes, 0, ANY)) {
      return new BytesWithCharset(bytes, 0, bytes[1] == 0 ? UTF_32BE : UTF_16BE);
    }
    if (startsWith(bytes, ANY, 0)) {
      return new BytesWithCharset(bytes, 0, startsWith(bytes, ANY, 0, 0, 0) ? UTF_32LE : UTF_16LE);
    }
    return narrow(bytes, declared);
  }

  /** For bytes that cannot be UTF-16 or UTF-32. */
  public static BytesWithCharset narrow(byte[] bytes, Charset declared) {
    if (startsWith(bytes, 0xEF, 0xBB, 0xBF)) {
      return new BytesWithCharset(bytes, 3, UTF_8);
    }
    return new BytesWithCharset(
        bytes,
        0,
        declared.equals(UTF_8) || new BytesWithCharset(bytes, 0, UTF_8).isWellFormed()
            ? UTF_8
            : declared);
  }

  /** Uses that charset if no other was found and the bytes are not UTF-8. */
  BytesWithCharset orIn(Charset named) {
    if (!charset.equals(UTF_8) || start > 0) {
      return this;
    }
    return SEVEN_BIT.matcher(named.name()).find() && isAscii()
        ? new BytesWithCharset(bytes, 0, named)
        : narrow(bytes, named);
  }

  private boolean isAscii() {
    return IntStream.range(0, bytes.length).allMatch(i -> bytes[i] >= 0);
  }

  private static boolean startsWith(byte[] bytes, int... prefix) {
    for (int i = 0; i < prefix.length; i++) {
      if (i == bytes.length || (prefix[i] != ANY && prefix[i] != (bytes[i] & 0xFF))) {
        return false;
      }
    }
    return true;
  }

  /** Whether all bytes are characters of the charset. */
  boolean isWellFormed() {
    var decoder = charset.newDecoder();
    var in = ByteBuffer.wrap(bytes, start, length());
    var out = CharBuffer.allocate(256);
    CoderResult result;
    do {
      result = decoder.decode(in, out.clear(), true);
    } while (result.isOverflow());
    return !result.isError();
  }

  int length() {
    return bytes.length - start;
  }

  /** Whether it starts like a JSON object or array. Zero bytes of wide charsets are skipped. */
  public boolean looksLikeJson() {
    return firstVisibleByte() == '{' || looksLikeJsonArray();
  }

  public boolean looksLikeXml() {
    return firstVisibleByte() == '<';
  }

  boolean looksLikeJsonArray() {
    return firstVisibleByte() == '[' && !startsWithNumberedField();
  }

  /** ASP.NET's forms name the items of a list {@code [0].id}, which no JSON starts with. */
  private boolean startsWithNumberedField() {
    return length() > 3
        && bytes[start + 1] == '0'
        && bytes[start + 2] == ']'
        && (bytes[start + 3] == '.' || bytes[start + 3] == '=');
  }

  int firstVisibleByte() {
    for (int i = start; i < bytes.length; i++) {
      if ((bytes[i] & 0xFF) > ' ') {
        return bytes[i];
      }
    }
    return 0;
  }

  /**
   * Whether quotes and brackets show one JSON value in UTF-8 and nothing after it. Several times as
   * fast as a parser, which is then needed only for other texts.
   */
  boolean isPlainlyOneValue() {
    int depth = 0;
    boolean isClosed = false;
    boolean isAfterString = false;
    for (int i = start; i < bytes.length; i++) {
      int next = bytes[i] & 0xFF;
      if (next <= ' ') {
        continue;
      }
      if (isClosed || (isAfterString && next != ',' && next != ':' && next != '}' && next != ']')) {
        return false;
      }
      isAfterString = next == '"';
      if (isAfterString) {
        for (i++; i < bytes.length && bytes[i] != '"'; ) {
          i += bytes[i] == '\\' ? 2 : 1;
        }
      } else if (next == '{' || next == '[') {
        depth++;
      } else if (next == '}' || next == ']') {
        isClosed = --depth == 0;
      }
    }
    return isClosed && charset.equals(UTF_8);
  }

  /** Where the text ends without trailing line breaks and NULs. Wide charsets are not trimmed. */
  public int trimmedEnd() {
    boolean wide = !charset.equals(UTF_8) && charset.name().startsWith("UTF-");
    int end = bytes.length;
    while (!wide && end > start && "\0\r\n".indexOf(bytes[end - 1]) >= 0) {
      end--;
    }
    return end;
  }

  JsonParser parser(JsonFactory factory) {
    return parser(factory, bytes.length);
  }

  JsonParser parser(JsonFactory factory, int end) {
    return charset.equals(UTF_8)
        ? factory.createParser(ObjectReadContext.empty(), bytes, start, end - start)
        : factory.createParser(
            ObjectReadContext.empty(),
            new InputStreamReader(new ByteArrayInputStream(bytes, start, end - start), charset));
  }

  /** Malformed bytes become U+FFFD. A byte-order mark is kept, because it may be signed. */
  public String decode() {
    return new String(bytes, charset);
  }

  /** What {@link #decode} gives, in UTF-8. A string and its encoding would take several copies. */
  byte[] inUtf8() {
    if (charset.equals(UTF_8) && isWellFormed()) {
      return bytes;
    }
    if (bytes.length <= MAX_TRANSCODED_AS_STRING) {
      return decode().getBytes(UTF_8);
    }
    var utf8 = new ByteArrayOutputStream(bytes.length + bytes.length / 8);
    try (var writer = new OutputStreamWriter(utf8, UTF_8)) {
      new InputStreamReader(new ByteArrayInputStream(bytes), charset).transferTo(writer);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return utf8.toByteArray();
  }

  /** Without a byte-order mark; null if any byte is malformed or the charset is ambiguous. */
  public @Nullable String decodeStrictly() {
    if (!UNAMBIGUOUS.matcher(charset.name()).matches()) {
      return null;
    }
    try {
      return charset.newDecoder().decode(ByteBuffer.wrap(bytes, start, length())).toString();
    } catch (CharacterCodingException malformed) {
      return null;
    }
  }

  /**
   * Makes readers that omit a byte-order mark and fail at a malformed byte; null if the charset is
   * ambiguous.
   */
  @Nullable Supplier<Reader> strictReaders() {
    return UNAMBIGUOUS.matcher(charset.name()).matches()
        ? () ->
            new InputStreamReader(
                new ByteArrayInputStream(bytes, start, length()), charset.newDecoder())
        : null;
  }
}
