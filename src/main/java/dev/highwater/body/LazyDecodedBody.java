package dev.highwater.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.body.BodyDecoder.Decoded;
import dev.highwater.body.BodyDecoder.Form;
import dev.highwater.body.BodyDecoder.Json;
import dev.highwater.body.BodyDecoder.Opaque;
import dev.highwater.hook.HeaderCharsetConverter;
import dev.highwater.hook.Headers;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookHead;
import dev.highwater.hook.HookId;
import dev.highwater.hook.HookPart;
import dev.highwater.redaction.RequestSecrets;
import dev.highwater.redaction.SecretLocations;
import java.io.Reader;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The content of a body, whatever its compression, charset and format. Verification, handshakes,
 * deduplication, filters and ordering all read bodies through it.
 *
 * <p>There are two readings. Signatures ({@link #scan}) and dedupe keys ({@link #exact}) take the
 * strict one. Filters and ordering ({@link #select}) and ids take the tolerant one. In both, a body
 * that cannot be read is unreadable and never without values, so that no rule drops it.
 *
 * <p>Decodes on first use, caches the result, never changes the received bytes and never throws.
 * Confined to one thread. Drop it before waiting: no budget covers the decoded copies.
 */
public final class LazyDecodedBody implements BodyValues {
  /** A body up to this size may be parsed into a tree, which takes many times its size. */
  public static final int MAX_TREE_BYTES = 1 << 20;

  public static final int MAX_SCAN_DEPTH = 256;
  static final int MAX_TREE_DEPTH = 64;
  public static final int MAX_VALUE_LENGTH = 8 << 20;
  public static final int MAX_FIELDS = 4096;

  private static final int MAX_SMALL_BYTES = 64 << 10;

  private static final Headers FORM_HEADERS =
      Headers.of("content-type", "application/x-www-form-urlencoded");

  private static final int MAX_QUICK_BYTES = 256 << 10;
  private static final int MAX_QUICK_VALUES = 2_048;

  private final Headers headers;
  private final byte[] raw;
  private BodyDecoder decoder;
  private @Nullable BodyClaims claims;
  private boolean isPrefix;
  private boolean neededMore;
  private @Nullable Boolean mayHaveMalformedBytes;
  private long eventsRead;
  private byte @Nullable [] sha256;

  /** The query of a GET as a form; null for other methods. */
  private @Nullable LazyDecodedBody query;

  /** Null unless the hook was split from a request. */
  private final @Nullable PartContext part;

  public LazyDecodedBody(Headers headers, byte[] raw) {
    this(headers, raw, contextOf(HookPart.of(headers)));
  }

  private LazyDecodedBody(Headers headers, byte[] raw, @Nullable PartContext part) {
    this.headers = headers;
    this.raw = raw;
    this.part = part;
    this.decoder = new BodyDecoder(headers, raw);
  }

  private static @Nullable PartContext contextOf(@Nullable HookPart part) {
    return part == null ? null : new PartContext(part);
  }

  /** The hook that has the enclosing fields of a part which does not carry them all, or null. */
  public @Nullable HookId storedEnvelope() {
    return part == null ? null : part.storedEnvelope();
  }

  public boolean isPart() {
    return part != null;
  }

  /** The enclosing fields that a part carries. Any other body encloses its own list. */
  public LazyDecodedBody envelope() {
    return part == null ? this : part.envelope();
  }

  /** Whether it is a part, and some or all of the enclosing fields that it carries are masked. */
  public boolean hasMaskedEnvelope() {
    return part != null && part.isMasked();
  }

  /** The same body, in which no path finds an enclosing field. */
  public LazyDecodedBody withoutEnvelope() {
    return part == null ? this : new LazyDecodedBody(headers, raw, part.withoutEnvelope());
  }

  /** The body of a request, for callers that read its dedupe key or its event's id or type. */
  public static LazyDecodedBody ofRequest(
      String method, String target, Headers headers, byte[] raw) {
    var body = new LazyDecodedBody(headers, raw);
    if (method.equals("GET")) {
      int mark = target.indexOf('?');
      byte[] form = HeaderCharsetConverter.bytes(mark < 0 ? "" : target.substring(mark + 1));
      body.query = new LazyDecodedBody(FORM_HEADERS, form);
    }
    return body;
  }

  /** The same for a stored hook. Its secrets are left out, since its source may have changed. */
  public static LazyDecodedBody of(Hook.Content hook) {
    return of(hook, hook.body());
  }

  private static LazyDecodedBody of(Hook.Content hook, byte[] raw) {
    if (!hook.method().equals("GET")) {
      return new LazyDecodedBody(hook.headers(), raw);
    }
    String target = RequestSecrets.of(SecretLocations.RECORDED, hook).stripped().target();
    return ofRequest(hook.method(), target, hook.headers(), raw);
  }

  /**
   * Where the request has its event: the query of a GET without a body, or else this. A query may
   * hold the source's secret, so only paths that the source's settings name may be read from it.
   */
  @Override
  public LazyDecodedBody orQuery() {
    return query != null && raw.length == 0 ? query : this;
  }

  /** The query of a GET, as a form; null for other methods. */
  @Override
  public @Nullable LazyDecodedBody query() {
    return query;
  }

  /**
   * As much of a body as a head has. In the start of a longer body only {@link #scan} finds
   * anything, and only in uncompressed JSON; see {@link #neededMore}.
   */
  public static LazyDecodedBody of(HookHead head) {
    Headers headers = head.content().headers();
    byte[] start = head.bodyStart();
    if (head.isWhole()) {
      return of(head.content(), start);
    }
    // A number that is cut off would be read as another one.
    int end = start.length;
    while (end > 0 && "0123456789+-.eE\0".indexOf(start[end - 1]) >= 0) {
      end--;
    }
    var body = new LazyDecodedBody(headers, Arrays.copyOf(start, end));
    body.isPrefix = true;
    return body;
  }

  /** Whether this is a prefix, and the whole body might have given another result. */
  public boolean neededMore() {
    return neededMore;
  }

  private BodyPathResult scanPrefix(PathSteps path) {
    var text = BytesWithCharset.of(raw, MimeParameters.charset(decoder.contentType(), UTF_8));
    // An index from the end needs the whole array.
    BodyPathResult value =
        text.looksLikeJson() && path.stream().noneMatch(step -> step.startsWith("-"))
            ? new JsonDocument(text).scan(path)
            : BodyPathResult.UNREADABLE;
    neededMore |= !value.isPresent();
    return value;
  }

  /**
   * Streams up to the value, in a body of any size. For signed fields and ids: numbers are the text
   * as sent, booleans have no text, and the first of two JSON members with one name counts.
   */
  @Override
  public BodyPathResult scan(PathSteps path) {
    BodyPathResult own = scanOwn(path);
    return part == null || !own.isAbsent()
        ? own
        : part.find(path, own, this::scanOwn, LazyDecodedBody::scan);
  }

  BodyPathResult scanOwn(PathSteps path) {
    if (isPrefix) {
      return scanPrefix(path);
    }
    return switch (decoded()) {
      case Json(var document) -> document.scan(path);
      case Form(var fields, _) -> FormPaths.find(fields, path, FormField::scan);
      case Opaque() -> BodyPathResult.UNREADABLE;
    };
  }

  /**
   * The same for ids, which may be claims of a {@linkplain #token token}, are in the charset that a
   * form names in a field, and may be in a mislabelled form. None of that holds for signed fields.
   */
  @Override
  public BodyPathResult scanWithClaims(PathSteps path) {
    BodyPathResult value =
        !isPrefix && lenient() instanceof Form(var fields, _)
            ? (decoder.isDoubtfulForm()
                ? BodyPathResult.UNREADABLE
                : FormPaths.find(fields, path, FormField::scan))
            : scanOwn(path);
    BodyPathResult own = orClaim(value, path, BatchItem::scan);
    return part == null || !own.isAbsent()
        ? own
        : part.find(path, own, this::scanOwn, LazyDecodedBody::scanWithClaims);
  }

  /**
   * This body for dedupe keys, which ignore a form's charset field. Valid UTF-8 is read as such in
   * any charset, so in windows-1252 both {@code %FC} and {@code %C3%BC} would give one key.
   */
  public LazyDecodedBody exact() {
    if (!(lenient() instanceof Form)) {
      return this;
    }
    var exact = new LazyDecodedBody(headers, raw, part);
    exact.decoder = decoder.withoutLeniency();
    exact.query = query;
    return exact;
  }

  /**
   * Reads from a tree that is parsed once, for the many lookups of filters and ordering; JSON over
   * {@link #MAX_TREE_BYTES} is streamed instead. As in most consumers, the last of two JSON members
   * with one name counts. Of NDJSON this reads the first line.
   */
  @Override
  public BodyPathResult select(PathSteps path) {
    BodyPathResult own = orClaim(selectField(path), path, BatchItem::select);
    return part == null || !own.isAbsent()
        ? own
        : part.find(path, own, this::selectField, LazyDecodedBody::select);
  }

  private BodyPathResult selectField(PathSteps path) {
    return switch (lenient()) {
      case Json(var document) -> document.selectInFirstLine(path);
      case Form(var fields, _) ->
          decoder.isDoubtfulForm() ? BodyPathResult.UNREADABLE : FormPaths.select(fields, path);
      case Opaque() -> BodyPathResult.UNREADABLE;
    };
  }

  /**
   * Makes readers of the whole JSON text, for a strict parser; null if there is none. A form must
   * have nothing but {@code payload}, or a consumer could read fields that were not verified.
   * Multipart is refused, because its preamble can hold a second document.
   */
  public @Nullable Supplier<Reader> jsonText() {
    if (decoded() instanceof Json(var document)) {
      return document.text().strictReaders();
    }
    FormField only = form().onlyField();
    return only != null && only.isNamed(FormPaths.PAYLOAD)
        ? only.document().text().strictReaders()
        : null;
  }

  /** The decompressed body if it starts like a JSON object or array, and otherwise null. */
  public @Nullable BytesWithCharset jsonBytes() {
    return decoded() instanceof Json(var document) && document.text().looksLikeJson()
        ? document.text()
        : null;
  }

  /** The JWT that is all of the body's content, if any. Paths also lead into its claims. */
  public @Nullable BodyToken token() {
    return claims().token();
  }

  BodyClaims claims() {
    if (claims == null) {
      claims = new BodyClaims(this, part);
    }
    return claims;
  }

  private BodyPathResult orClaim(
      BodyPathResult value, PathSteps path, TokenEnteringItem.Lookup lookup) {
    return value.isPresent() || value.isMasked() ? value : claims().find(path, lookup, value);
  }

  /** The SHA-256 of the received bytes; shared, so it must not be modified. */
  @Override
  public byte[] sha256() {
    if (isPrefix) {
      neededMore = true;
      return new byte[0];
    }
    if (sha256 == null) {
      try {
        sha256 = MessageDigest.getInstance("SHA-256").digest(raw);
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("SHA-256 is unavailable", e);
      }
    }
    return sha256;
  }

  /** The body as text, inflated if that is possible within the bound. */
  public String text() {
    byte[] plain = decoder.inflate();
    return NamedCharsets.inXml(
            BytesWithCharset.of(
                plain == null ? raw : plain, MimeParameters.charset(decoder.contentType(), UTF_8)))
        .decode();
  }

  /** False if its compression is unknown or damaged, or it would inflate beyond the bounds. */
  public boolean canInflate() {
    return decoder.inflate() != null;
  }

  /** The whole decompressed body; null if that is unavailable, or a form with too many fields. */
  public @Nullable BodyText content() {
    return switch (lenient()) {
      case Json(var document) -> new BodyText(NamedCharsets.inXml(document.text()));
      case Form(var fields, var text) -> fields.size() > MAX_FIELDS ? null : new BodyText(text);
      case Opaque() -> null;
    };
  }

  /** False if all of its {@link #content} and its form's fields can be decoded. */
  public boolean mayHaveMalformedBytes() {
    if (mayHaveMalformedBytes == null) {
      BodyText text = content();
      mayHaveMalformedBytes =
          lenient() instanceof Form(var fields, _)
              ? fields.stream().anyMatch(FormField::mayHaveMalformedBytes)
              : text != null && !text.isWellFormed();
    }
    return mayHaveMalformedBytes;
  }

  /** Whether reading it can take long: it has over 64 KiB as received or when decompressed. */
  public boolean isLarge() {
    return isOver(MAX_SMALL_BYTES);
  }

  public boolean isOver(int bytes) {
    return sizeUpTo(bytes) > bytes;
  }

  public int receivedBytes() {
    return raw.length;
  }

  /** The larger of its sizes as received and decompressed. Stops counting just over the limit. */
  public long sizeUpTo(int limit) {
    ContentEncoding encoding =
        raw.length <= limit && ContentEncoding.isDeclared(headers)
            ? ContentEncoding.of(headers, raw)
            : null;
    return encoding == null
        ? raw.length
        : Math.max(raw.length, Math.min(limit + 1L, encoding.inflatedLength(raw, limit)));
  }

  /**
   * Whether each of its events can be read within a few milliseconds. Parses nothing to find out.
   */
  public boolean isQuickToRead() {
    if (sizeUpTo(MAX_QUICK_BYTES) > MAX_QUICK_BYTES) {
      return false;
    }
    byte[] plain = decoder.inflate();
    boolean hasLines = hasLinesType();
    int values = 0;
    for (byte next : plain == null ? raw : plain) {
      // An object counts more, because each event is copied and parsed on its own.
      values += next == ',' || next == '&' || (hasLines && next == '\n') ? 1 : next == '{' ? 3 : 0;
    }
    return values <= MAX_QUICK_VALUES;
  }

  /** Counts events that were read one by one, which takes long even in a small body. */
  public void countEvents(int count) {
    eventsRead += count;
  }

  public long eventsRead() {
    return eventsRead;
  }

  /** Frees the decoded copies. The next read decodes the body again. */
  public void dropCopies() {
    decoder = new BodyDecoder(headers, raw);
    claims = null;
  }

  /** The size of the body plus that of its inflated and decoded copies. */
  public int heldBytes() {
    return raw.length + decoder.inflatedBytes() + (claims == null ? 0 : claims.heldBytes());
  }

  /**
   * Whether the JSON, one of its lines or a form's {@code payload} is an array. Senders such as
   * CloudEvents mix single events with arrays of them.
   */
  @Override
  public boolean isArray() {
    Decoded body =
        isPrefix ? new Json(new JsonDocument(BytesWithCharset.of(raw, UTF_8))) : lenient();
    return switch (body) {
      case Json(var document) -> document.isOrHasArrayLine();
      case Form(var fields, _) ->
          fields.stream()
              .anyMatch(
                  field -> field.isNamed(FormPaths.PAYLOAD) && field.document().isOrHasArrayLine());
      case Opaque() -> false;
    };
  }

  public BodyForm form() {
    return new BodyForm(this, decoder);
  }

  public BodyLists lists() {
    return new BodyLists(this, part);
  }

  /** Whether the sender calls it NDJSON, which it may be with only one line. */
  public boolean hasLinesType() {
    return BodyDecoder.isLinesType(decoder.contentType());
  }

  Decoded decoded() {
    return isPrefix ? unreadablePrefix() : decoder.exact();
  }

  Decoded lenient() {
    return isPrefix ? unreadablePrefix() : decoder.lenient();
  }

  private Decoded unreadablePrefix() {
    neededMore = true;
    return new Opaque();
  }
}
