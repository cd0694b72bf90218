package dev.highwater.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.hook.HeaderCharsetConverter;
import java.nio.charset.Charset;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One field of a form, decoded on first use. Confined to the thread of its {@link LazyDecodedBody}.
 */
public final class FormField {
  /** Longer names match no path, so they are decoded only on demand. */
  private static final int MAX_NAME_BYTES = 1536;

  /** A file that is labelled as a form can be one name, which only {@link #wholeName} decodes. */
  private static final int MAX_DECODED_NAME_BYTES = 64 << 10;

  /** A percent-encoded byte takes up to three. */
  private static final int MAX_SELECTED_BYTES = 3 * LazyDecodedBody.MAX_TREE_BYTES;

  private static final Pattern LEADING_INDEX = Pattern.compile("([0-9]{1,20})(?:$|[.\\[])");
  private static final Pattern LATER_INDEX =
      Pattern.compile("[.\\[]([0-9]{1,20}|(?=]))(?:$|[.\\[\\]])");

  /** ASP.NET names the items of a list that is the whole form {@code [0].id}. */
  private static final Pattern BARE_INDEX = Pattern.compile("^\\[([0-9]{1,20})]");

  private final String name;
  private final int nameBytes;
  private final Supplier<BytesWithCharset> nameDecoder;
  private final int valueStart;
  private final int valueBytes;
  private final Supplier<BytesWithCharset> decoder;
  private final String pathName;
  private @Nullable JsonDocument document;

  /** The sizes are those before decoding. */
  FormField(
      int nameBytes,
      Supplier<BytesWithCharset> nameDecoder,
      int valueStart,
      int valueBytes,
      Supplier<BytesWithCharset> decoder) {
    this.name = nameBytes > MAX_NAME_BYTES ? "" : nameDecoder.get().decode();
    this.nameBytes = nameBytes;
    this.pathName = name.startsWith("[") ? BARE_INDEX.matcher(name).replaceFirst("$1") : name;
    this.nameDecoder = nameDecoder;
    this.valueStart = valueStart;
    this.valueBytes = valueBytes;
    this.decoder = decoder;
  }

  /** The parameters in the query of a request target. */
  public static List<FormField> ofQuery(String target) {
    return ofQuery(target, UTF_8);
  }

  /** The same in the charset that one of them names, as a form may. */
  public static List<FormField> ofQueryInNamedCharset(String target) {
    List<FormField> fields = ofQuery(target);
    Charset named = FormParser.charsetNamedIn(fields);
    return named.equals(UTF_8) ? fields : ofQuery(target, named);
  }

  private static List<FormField> ofQuery(String target, Charset charset) {
    int mark = target.indexOf('?');
    byte[] bytes = HeaderCharsetConverter.bytes(mark < 0 ? "" : target.substring(mark + 1));
    return FormParser.urlEncoded(bytes, 0, bytes.length, charset);
  }

  /** The unescaped bytes of a URL-encoded form's only field; null for any other body. */
  public static byte @Nullable [] onlyValue(byte[] body, String name) {
    return FormParser.onlyValue(body, (name + "=").getBytes(UTF_8));
  }

  /** Empty for a name over 64 KiB. */
  public String name() {
    return name.isEmpty() && nameBytes <= MAX_DECODED_NAME_BYTES ? wholeName() : name;
  }

  /** The size of the name before decoding. */
  public int nameBytes() {
    return nameBytes;
  }

  /** Takes several times {@link #nameBytes} of memory. */
  public String wholeName() {
    return nameDecoder.get().decode();
  }

  /** The {@link #wholeName} in UTF-8, without a string in between. */
  public byte[] nameInUtf8() {
    return nameDecoder.get().inUtf8();
  }

  /** Where the value is in the body, before decoding. */
  public int valueStart() {
    return valueStart;
  }

  public int valueBytes() {
    return valueBytes;
  }

  /** The name as a path spells it; empty if it is too long for one. */
  public String pathName() {
    return pathName;
  }

  public boolean isNamed(String wanted) {
    return name.equals(wanted);
  }

  public String value() {
    return document().text().decode();
  }

  /** The {@link #value} in UTF-8, without a string in between. Shared, so do not modify it. */
  public byte[] valueInUtf8() {
    return document().text().inUtf8();
  }

  /** The {@link #value}, or null if it was sent in UTF-8. Keeps no copy. */
  public @Nullable String valueInOtherCharset() {
    BytesWithCharset text = decoder.get();
    return text.charset().equals(UTF_8) ? null : text.decode();
  }

  /** That of the value. Keeps no copy. */
  public Charset charset() {
    return decoder.get().charset();
  }

  /** Whether its name or value has bytes outside its charset, or it is too large to check. */
  public boolean mayHaveMalformedBytes() {
    return nameBytes + valueBytes > MAX_SELECTED_BYTES
        // The name of a multipart field has been decoded already.
        || wholeName().indexOf('\uFFFD') >= 0
        || !decoder.get().isWellFormed();
  }

  public BodyText text() {
    return new BodyText(document().text());
  }

  public JsonDocument document() {
    if (document == null) {
      document = new JsonDocument(decoder.get());
    }
    return document;
  }

  /** Looks up a path within the value; the empty path is the value itself. */
  public BodyPathResult scan(PathSteps path) {
    if (valueBytes > LazyDecodedBody.MAX_VALUE_LENGTH) {
      return BodyPathResult.UNREADABLE;
    }
    if (path.isEmpty()) {
      return BodyPathResult.of(value());
    }
    return document().text().looksLikeJson() ? document().scan(path) : BodyPathResult.ABSENT;
  }

  BodyPathResult select(PathSteps path) {
    if (!path.isEmpty()) {
      return document().text().looksLikeJson()
          ? document().selectInFirstLine(path)
          : BodyPathResult.ABSENT;
    }
    return valueBytes > MAX_SELECTED_BYTES || document().hasMalformedBytes()
        ? BodyPathResult.UNREADABLE
        : BodyPathResult.of(value());
  }

  /** See {@link BytesWithCharset#orIn}. */
  FormField orIn(Charset named) {
    return new FormField(
        nameBytes, nameDecoder, valueStart, valueBytes, () -> decoder.get().orIn(named));
  }

  /** This field as if one of its lines were its whole value. */
  public FormField withValue(JsonDocument line) {
    return new FormField(nameBytes, nameDecoder, valueStart, line.text().length(), line::text);
  }

  /**
   * The index that follows the path in the name, as in {@code a[1][b]}; null if none does. It is
   * empty in {@code a[][b]}.
   */
  public @Nullable String indexAfter(PathSteps path) {
    int at = 0;
    for (String step : path) {
      String spelled =
          at == 0 ? step : pathName.startsWith("[", at) ? "[" + step + "]" : "." + step;
      if (!pathName.startsWith(spelled, at)) {
        return null;
      }
      at += spelled.length();
    }
    Matcher index =
        (at == 0 ? LEADING_INDEX : LATER_INDEX).matcher(pathName).region(at, pathName.length());
    return index.lookingAt() ? index.group(1) : null;
  }

  /**
   * How many leading steps of a path the name spells, as {@code a}, {@code a.b} or {@code a[b]}; 0
   * if it is another name.
   */
  public int stepsMatched(PathSteps path) {
    int steps = stepsMatched(name, path);
    return steps > 0 || pathName.equals(name) ? steps : stepsMatched(pathName, path);
  }

  private static int stepsMatched(String name, PathSteps path) {
    if (path.isEmpty() || !name.startsWith(path.getFirst())) {
      return 0;
    }
    int at = path.getFirst().length();
    int steps = 1;
    for (; at < name.length() && steps < path.size(); steps++) {
      String step = name.charAt(at) == '[' ? "[" + path.get(steps) + "]" : "." + path.get(steps);
      if (!name.startsWith(step, at)) {
        return 0;
      }
      at += step.length();
    }
    return at == name.length() ? steps : 0;
  }
}
