package dev.highwater.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.hook.Headers;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a body is, by its bytes and headers, and keeps the result. Confined to the thread of
 * its body.
 */
public final class BodyDecoder {
  sealed interface Decoded {}

  record Json(JsonDocument document) implements Decoded {}

  record Form(List<FormField> fields, BytesWithCharset text) implements Decoded {}

  record Opaque() implements Decoded {}

  private static final Pattern LINES_TYPE =
      Pattern.compile("(?i)[^;]*(ndjson|ldjson|jsonl|json-lines|json-seq)");

  private final Headers headers;
  private final byte[] raw;
  private @Nullable Decoded exact;
  private @Nullable Decoded lenient;
  private @Nullable Boolean isDoubtfulForm;
  private int inflatedBytes;

  public BodyDecoder(Headers headers, byte[] raw) {
    this.headers = headers;
    this.raw = raw;
  }

  /** A decoder whose lenient reading is the exact one. */
  BodyDecoder withoutLeniency() {
    var strict = new BodyDecoder(headers, raw);
    strict.exact = exact();
    strict.lenient = exact();
    strict.isDoubtfulForm = false;
    return strict;
  }

  /** Zero until a compressed body has been inflated. */
  int inflatedBytes() {
    return inflatedBytes;
  }

  /** For signatures and dedupe keys. */
  Decoded exact() {
    if (exact == null) {
      exact = decode();
    }
    return exact;
  }

  /** For filters, ordering and event ids, which also read a form that is mislabelled. */
  Decoded lenient() {
    if (lenient == null) {
      lenient =
          switch (exact()) {
            case Json(var document)
                when !document.text().looksLikeJson()
                    && new BodyText(document.text()).looksUrlEncoded() ->
                repair(document.text());
            case Form form -> inNamedCharset(repair(form.text()));
            case Json _, Opaque _ -> exact();
          };
    }
    return lenient;
  }

  /** Whether the body is labelled as a form, but its fields may not be all that it says. */
  boolean isDoubtfulForm() {
    if (isDoubtfulForm == null) {
      isDoubtfulForm =
          exact() instanceof Form(_, var text) && !FormParser.isWhole(contentType(), text);
    }
    return isDoubtfulForm;
  }

  private Decoded inNamedCharset(Decoded body) {
    if (body instanceof Form(var fields, var text) && FormParser.isUrlEncoded(contentType())) {
      Charset named = charsetOf(fields);
      if (!named.equals(MimeParameters.charset(contentType(), UTF_8))) {
        return new Form(
            FormParser.urlEncoded(text.bytes(), text.start(), text.trimmedEnd(), named), text);
      }
    } else if (body instanceof Form(var fields, var text)) {
      return new Form(NamedCharsets.inMultipart(fields), text);
    }
    return body;
  }

  Charset charsetOf(List<FormField> fields) {
    return MimeParameters.charset(contentType(), FormParser.charsetNamedIn(fields));
  }

  private Decoded repair(BytesWithCharset text) {
    List<FormField> fields = FormParser.repair(contentType(), text);
    return fields == null ? exact() : new Form(fields, text);
  }

  private Decoded decode() {
    byte[] plain = inflate();
    String type = contentType();
    Charset charset = MimeParameters.charset(type, UTF_8);
    BytesWithCharset text = BytesWithCharset.of(plain == null ? raw : plain, charset);
    // The bytes decide before the labels: curl -d sends JSON as a form.
    if (text.looksLikeJson()) {
      return new Json(new JsonDocument(text));
    }
    if (plain == null) {
      return new Opaque();
    }
    List<FormField> fields = FormParser.parse(type, text, charset);
    return fields == null ? new Json(new JsonDocument(text)) : new Form(List.copyOf(fields), text);
  }

  static boolean isLinesType(String contentType) {
    return LINES_TYPE.matcher(contentType).lookingAt();
  }

  /** The uncompressed bytes; null if they are unavailable or over the bound. */
  public byte @Nullable [] inflate() {
    ContentEncoding encoding = ContentEncoding.of(headers, raw);
    if (encoding == null) {
      return null;
    }
    if (encoding == ContentEncoding.NONE) {
      return raw;
    }
    int max = DecodingBounds.inflationLimit(raw.length);
    long length = encoding.inflatedLength(raw, max);
    if (length < 0 || length > max) {
      return null;
    }
    inflatedBytes = (int) length;
    return encoding.inflate(raw, inflatedBytes);
  }

  String contentType() {
    return Objects.requireNonNullElse(headers.first("content-type"), "");
  }
}
