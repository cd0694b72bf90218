package dev.highwater.body;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A JWT that is a whole body, or the only field of a JSON object or form. A body with anything else
 * is not one, because a consumer could take the unsigned rest for part of the event.
 *
 * <p>Nothing here verifies it. Confined to the thread of its {@link LazyDecodedBody}.
 */
public final class BodyToken {
  /** The first three characters are those of a JSON object in base64. */
  private static final String TOKEN =
      "(?<header>e(?:y[A-DI-L]|w[k-r0-3])[\\w-]*+=?+=?+)\\.(?<claims>[\\w-]++=?+=?+)\\.(?<signature>[\\w-]++=?+=?+)";

  private static final String FIELD = "(?<field>[\\w-]{1,128}+)";
  private static final Pattern ALONE = Pattern.compile("\\s*+" + TOKEN + "\\s*+");
  private static final Pattern IN_FORM = Pattern.compile(FIELD + "=" + TOKEN + "\\s*+");
  private static final Pattern IN_JSON =
      Pattern.compile("\\s*+\\{\\s*+\"" + FIELD + "\"\\s*+:\\s*+\"" + TOKEN + "\"\\s*+}\\s*+");
  private static final Pattern AS_STRING = Pattern.compile("\"" + TOKEN + "\"");
  private static final List<Pattern> FORMS = List.of(IN_JSON, ALONE, IN_FORM);

  /** The longest label of a host name. */
  private static final int MAX_LOOKALIKE_HEADER = 63;

  private final Latin1View text;
  private final Matcher parts;
  private @Nullable JsonDocument claims;
  private @Nullable BatchItem values;

  private BodyToken(Latin1View text, Matcher parts) {
    this.text = text;
    this.parts = parts;
  }

  static @Nullable BodyToken in(BytesWithCharset body) {
    return in(new Latin1View(body.bytes(), body.start(), body.length()), FORMS);
  }

  private static @Nullable BodyToken in(Latin1View text, List<Pattern> forms) {
    for (Pattern form : forms) {
      Matcher parts = form.matcher(text);
      if (parts.matches()) {
        return new BodyToken(text, parts);
      }
    }
    return null;
  }

  /** The token at the start of a text that has more, as a body with one on each line does. */
  static @Nullable BodyToken atStartOf(BytesWithCharset body) {
    var text = new Latin1View(body.bytes(), body.start(), body.length());
    Matcher parts = (body.looksLikeJson() ? IN_JSON : ALONE).matcher(text);
    return parts.lookingAt() ? new BodyToken(text, parts) : null;
  }

  /** Whether a token can be found in a field of this name. */
  public static boolean isFieldName(String name) {
    return name.matches(FIELD);
  }

  /** The field that holds it; null if it is the whole body. */
  public @Nullable String field() {
    return parts.pattern().equals(ALONE) ? null : parts.group("field");
  }

  /** In base64. */
  public String header() {
    return parts.group("header");
  }

  /** In base64. */
  public String signature() {
    return parts.group("signature");
  }

  /** The bytes that the signature covers. */
  public byte[] signingInput() {
    int start = text.start();
    return Arrays.copyOfRange(
        text.bytes(), start + parts.start("header"), start + parts.end("claims"));
  }

  /** Empty if they are not valid base64. */
  public BodyText claims() {
    return new BodyText(document().text());
  }

  /** At least the size of its decoded claims and of its {@link #signingInput}. */
  int heldBytes() {
    return 2 * parts.regionEnd();
  }

  /** Looks up a path in the claims. It may start with the token's field. */
  BodyPathResult find(PathSteps path, TokenEnteringItem.Lookup lookup) {
    BodyPathResult value = lookup.apply(values(), path);
    return value.isAbsent() && path.size() > 1 && path.getFirst().equals(field())
        ? lookup.apply(values(), path.after(1))
        : value;
  }

  /** Drops the token's field from a path that finds the same value without it. */
  PathSteps canonical(PathSteps path) {
    return path.getFirst().equals(field()) && values().scan(path.upTo(1)).isAbsent()
        ? path.after(1)
        : path;
  }

  /** See {@link JsonDocument#findItem}. */
  BodyPathResult findItem(PathSteps path, Predicate<@Nullable BatchItem> wanted) {
    boolean startsWithField =
        !path.isEmpty() && path.getFirst().equals(field()) && values().scan(path).isAbsent();
    return values().findItem(startsWithField ? path.after(1) : path, wanted);
  }

  /** The token that is all of the text, if any. */
  static @Nullable BodyToken of(String text) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    return in(new Latin1View(bytes, 0, bytes.length), List.of(ALONE));
  }

  /** The same for the value of an object's only field. */
  static @Nullable BodyToken ofField(String field, String text) {
    byte[] bytes = (field + "=" + text).getBytes(ISO_8859_1);
    return in(new Latin1View(bytes, 0, bytes.length), List.of(IN_FORM));
  }

  /** Whether any string of the JSON looks like one. Needs no parser. */
  static boolean isStringIn(BytesWithCharset json) {
    return AS_STRING.matcher(new Latin1View(json.bytes(), json.start(), json.length())).find();
  }

  BatchItem values() {
    if (values == null) {
      JsonDocument payload = isLookalike() ? JsonDocument.empty() : document();
      values = payload.hasLines() ? new SeveralRecords() : new TokenEnteringItem(payload);
    }
    return values;
  }

  /** A payload's records are not visited as lines, so the first must not speak for the others. */
  private record SeveralRecords() implements BatchItem {
    @Override
    public BodyPathResult scan(PathSteps path) {
      return BodyPathResult.UNREADABLE;
    }

    @Override
    public BodyPathResult select(PathSteps path) {
      return BodyPathResult.UNREADABLE;
    }

    @Override
    public BodyPathResult findItem(PathSteps path, Predicate<@Nullable BatchItem> wanted) {
      return BodyPathResult.UNREADABLE;
    }
  }

  /** A host or file name can look like a token, but has no JSON header and so no claims. */
  private boolean isLookalike() {
    return parts.end("header") - parts.start("header") <= MAX_LOOKALIKE_HEADER
        && !(decode("header").tree() instanceof Map);
  }

  private JsonDocument document() {
    if (claims == null) {
      claims = decode("claims");
    }
    return claims;
  }

  private JsonDocument decode(String part) {
    byte[] json;
    try {
      Latin1View encoded = text.subSequence(parts.start(part), parts.end(part));
      ByteBuffer decoded = Base64.getUrlDecoder().decode(encoded.asBuffer());
      int from = decoded.arrayOffset();
      json = decoded.array();
      if (json.length != decoded.limit()) {
        json = Arrays.copyOfRange(json, from, from + decoded.limit());
      }
    } catch (IllegalArgumentException malformed) {
      json = new byte[0];
    }
    return new JsonDocument(BytesWithCharset.narrow(json, UTF_8));
  }
}
