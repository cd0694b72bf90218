package dev.highwater.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.body.BodyDecoder.Form;
import dev.highwater.hook.PercentDecoder;
import java.nio.charset.Charset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A body read as a form, which it need not be. Confined to the thread of its body. */
public final class BodyForm {
  private final LazyDecodedBody body;
  private final BodyDecoder decoder;

  BodyForm(LazyDecodedBody body, BodyDecoder decoder) {
    this.body = body;
    this.decoder = decoder;
  }

  /** Whether its type is that of a URL-encoded or multipart form. */
  public boolean isLabelled() {
    return isLabelledUrlEncoded()
        || decoder.contentType().regionMatches(true, 0, "multipart/", 0, 10);
  }

  /** Whether its type is that of a URL-encoded form. */
  public boolean isLabelledUrlEncoded() {
    return FormParser.isUrlEncoded(decoder.contentType());
  }

  /** Whether it is labelled as a form, but is XML, is several forms or breaks off. */
  public boolean isDoubtful() {
    return decoder.isDoubtfulForm();
  }

  /** All fields in order; null if the body is not a form or has too many. */
  public @Nullable List<FormField> fields() {
    return body.decoded() instanceof Form(var fields, _)
            && fields.size() <= LazyDecodedBody.MAX_FIELDS
        ? fields
        : null;
  }

  /** A URL-encoded form without its escapes, if it names a charset other than UTF-8; else null. */
  public @Nullable String textInNamedCharset() {
    if (!isLabelledUrlEncoded() || !(body.decoded() instanceof Form(var fields, var text))) {
      return null;
    }
    Charset named = decoder.charsetOf(fields);
    return named.equals(UTF_8)
        ? null
        : new String(
            PercentDecoder.decodeForm(text.bytes(), text.start(), text.bytes().length), named);
  }

  /** The fields of a form as filters read it; null for any other body. */
  public @Nullable List<FormField> lenientFields() {
    return body.lenient() instanceof Form(var fields, _) ? fields : null;
  }

  /** Null unless the body is a URL-encoded form of one field. */
  public @Nullable FormField onlyField() {
    return body.decoded() instanceof Form(var fields, _)
            && isLabelledUrlEncoded()
            && fields.size() == 1
        ? fields.getFirst()
        : null;
  }
}
