package dev.highwater.redaction;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.hook.Headers;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookPart;
import dev.highwater.hook.HookPath;
import dev.highwater.hook.UsualUrlMark;
import dev.highwater.hook.VerificationStatus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one definition of what is secret in a request's target and headers. Whatever shows, forwards,
 * searches or evaluates a hook takes it from here. Secret are:
 *
 * <ul>
 *   <li>a catch URL's token;
 *   <li>the headers and parameters that its source names now or named when it arrived, and those
 *       that are secret for every source (see {@link SecretLocations});
 *   <li>any name that suggests a credential, if the hook was checked by another scheme than the
 *       source has now, because older releases did not record the locations;
 *   <li>any other header, parameter or path segment that repeats one of these.
 * </ul>
 *
 * <p>{@code MaskedBody} applies the same locations to the body, for the API alone.
 *
 * <p>The API also masks the source's {@link ConfiguredSecrets} anywhere, and the signature header
 * of a failed request if it is too short for a signature. A short secret is never compared, so no
 * result confirms a guess of one. Confined to one thread.
 */
public final class RequestSecrets {

  /** Stands for a secret. */
  public static final String HIDDEN = "(hidden)";

  /**
   * Is stored in place of a credential and its copies. Readers take it for the credential, so they
   * hide and strip the same as they would with the real one, in any release.
   */
  public static final String STAND_IN = "highwater-removed-credential";

  /** A body cannot be read without these. Only the parameters of its type can be secret. */
  private static final Set<String> NEVER_SECRET =
      Set.of("content-encoding", "content-length", "content-type");

  /** A cookie's shorter values are settings, such as a language. */
  private static final int MIN_COOKIE_LENGTH = 16;

  /** Less than the shortest signature, MD5 in Base64. */
  private static final Pattern SIGNATURE = Pattern.compile("[\\w+/%-]{20}");

  private static final Pattern SEGMENT_START = Pattern.compile("(?=/)");

  private final Hook.Content hook;

  /** The normalized name of each of the hook's headers. */
  private final String[] names;

  private final boolean includesTokens;
  private final boolean guessesNames;
  private final boolean isForSinks;
  private final Set<String> headers = new HashSet<>();
  private final Set<String> parameters = new HashSet<>();
  private final SecretText text = new SecretText(this::isSecretParameter);

  /** The secrets that no user of the API may see. */
  public static RequestSecrets of(
      SecretLocations source, ConfiguredSecrets configured, Hook.Content hook) {
    var secrets =
        of(source, configured, hook, hook.headers().all(SecretLocations.RECORDED_FOR_API));
    // Not for sinks, whose consumers may verify the JWT that has one.
    RequestTokens.of(source, configured, hook).forEach(secrets.text::addInBase64);
    return secrets;
  }

  private static RequestSecrets of(
      SecretLocations source,
      ConfiguredSecrets configured,
      Hook.Content hook,
      List<String> hidden) {
    var secrets = new RequestSecrets(source, configured, hook, hidden, false);
    if (hook.verification() == VerificationStatus.FAILED) {
      // A sender that does not sign may send the secret itself.
      source.signatureHeaders().stream()
          .filter(name -> !hook.headers().all(name).stream().allMatch(SIGNATURE.asPredicate()))
          .forEach(name -> secrets.headers.add(SecretLocations.normalize(name)));
    }
    return secrets;
  }

  /** The secrets that the hook alone reveals, without those that only the API hides. */
  public static RequestSecrets of(SecretLocations source, Hook.Content hook) {
    return of(source, ConfiguredSecrets.NONE, hook, List.of());
  }

  /**
   * The secrets that no sink may get. If Highwater did not check a hook, its consumer may have to,
   * so a provider's token passes.
   */
  public static RequestSecrets forSinks(SecretLocations source, Hook.Content hook) {
    return new RequestSecrets(source, ConfiguredSecrets.NONE, hook, List.of(), true);
  }

  /** The values, as sent, of the parameters that the hook has recorded as secret or hidden. */
  static Stream<String> secretParametersOf(Hook.Content hook, List<String> hidden) {
    var secrets =
        new RequestSecrets(SecretLocations.RECORDED, ConfiguredSecrets.NONE, hook, hidden, false);
    return secrets.query().stream()
        .filter(sent -> sent.contains("=") && secrets.isKnownSecretParameter(nameOf(sent)))
        .map(sent -> sent.substring(sent.indexOf('=') + 1));
  }

  private RequestSecrets(
      SecretLocations source,
      ConfiguredSecrets configured,
      Hook.Content hook,
      List<String> hidden,
      boolean isForSinks) {
    this.hook = hook;
    this.names = new String[hook.headers().size()];
    Arrays.setAll(names, i -> SecretLocations.normalize(hook.headers().name(i)));
    this.isForSinks = isForSinks;
    boolean isChecked =
        hook.verification() != VerificationStatus.NOT_CHECKED && !UsualUrlMark.isOn(hook);
    this.includesTokens = !isForSinks || isChecked;
    source.headers().forEach(name -> headers.add(SecretLocations.normalize(name)));
    for (String name : source.parameters()) {
      parameters.add(parameterName(new String(name.getBytes(UTF_8), ISO_8859_1)));
    }
    this.guessesNames = isChecked && usedAnotherScheme(source);
    for (String name : hook.headers().all(SecretLocations.RECORDED_HEADER)) {
      headers.add(SecretLocations.normalize(name));
    }
    for (String name : hook.headers().all(SecretLocations.RECORDED_PARAMETER)) {
      parameters.add(parameterName(name));
    }
    hidden.forEach(name -> parameters.add(parameterName(name)));
    // First, because the number of values is bounded.
    configured.values().forEach(text::add);
    collectValues();
  }

  /** Call while {@link #parameters} has only the source's own. */
  private boolean usedAnotherScheme(SecretLocations source) {
    // A part has no signature, but always has its locations recorded.
    if (HookPart.isPart(hook.headers())) {
      return false;
    }
    // A verify token need not come with the hook, whose record then shows that it is no older one.
    if (hook.verification() == VerificationStatus.VERIFIED
        && hasAnyHeader(
            Set.of(SecretLocations.RECORDED_HEADER, SecretLocations.RECORDED_PARAMETER))) {
      return false;
    }
    if (source.signatureHeaders().isEmpty() && headers.isEmpty() && parameters.isEmpty()) {
      return !source.verifies();
    }
    return !hasAnyHeader(source.signatureHeaders())
        && !hasAnyHeader(source.headers())
        && query().stream().noneMatch(sent -> parameters.contains(parameterName(nameOf(sent))));
  }

  private boolean hasAnyHeader(Set<String> names) {
    return names.stream().anyMatch(name -> hook.headers().first(name) != null);
  }

  private void collectValues() {
    text.addCatchTokens(hook.target());
    for (String parameter : query()) {
      String name = nameOf(parameter);
      if (name.length() < parameter.length() && isSecretParameter(name)) {
        String value = parameter.substring(name.length() + 1);
        text.add(value);
        RequestTokens.afterPrefixes(hook, value).forEach(text::add);
      }
    }
    for (int i = 0; i < names.length; i++) {
      collectValue(names[i], hook.headers().value(i));
    }
  }

  private void collectValue(String name, String value) {
    // A sender may repeat its Authorization in another header that the consumer checks.
    if (!isSecretName(name) || !(includesTokens || headers.contains(name))) {
      return;
    }
    text.add(value);
    if (name.equals("cookie")) {
      for (String cookie : value.split(";", -1)) {
        String own = cookie.substring(cookie.indexOf('=') + 1);
        if (own.length() >= MIN_COOKIE_LENGTH) {
          text.add(own);
        }
      }
    } else {
      RequestTokens.secretsWithin(hook, value).forEach(text::add);
    }
  }

  /** Adds a secret of the body, as one char for each byte, so that its copies are masked. */
  public void addValue(String value) {
    text.add(value);
    text.addInBase64(value);
  }

  /** Also masks these secrets, which are not the request's. */
  public void include(SecretIndex... others) {
    text.include(List.of(others));
  }

  private boolean isSecretName(String normalized) {
    return (headers.contains(normalized)
            || SecretLocations.CREDENTIAL_HEADERS.contains(normalized)
            || (includesTokens && SecretLocations.TOKEN_HEADERS.contains(normalized))
            || (guessesNames && SecretLocations.suggestsSecret(normalized)))
        && !isRecord(normalized)
        && !NEVER_SECRET.contains(normalized);
  }

  private boolean isSecretParameter(String sent) {
    return isKnownSecretParameter(sent)
        || (guessesNames && SecretLocations.suggestsSecret(parameterName(sent)));
  }

  private boolean isKnownSecretParameter(String sent) {
    String name = parameterName(sent);
    return parameters.contains(name)
        || (includesTokens && SecretLocations.TOKEN_PARAMETERS.contains(name));
  }

  private static boolean isRecord(String header) {
    return header.equalsIgnoreCase(SecretLocations.RECORDED_HEADER)
        || header.equalsIgnoreCase(SecretLocations.RECORDED_PARAMETER)
        || header.equalsIgnoreCase(SecretLocations.RECORDED_FIELD)
        || header.equalsIgnoreCase(SecretLocations.RECORDED_PREFIX)
        || header.equalsIgnoreCase(SecretLocations.RECORDED_FOR_API);
  }

  private boolean isSecret(String normalized, String value) {
    return isSecretName(normalized) || (text.isIn(value) && !NEVER_SECRET.contains(normalized));
  }

  /** Returns the hook with {@value #HIDDEN} in place of each secret. Show no internal header. */
  public Hook.Content masked() {
    return hook.withTarget(target(HIDDEN)).with(headers(HIDDEN)).with(hook.eventKey());
  }

  /**
   * Returns the hook without secret headers and parameters. Its target keeps the source's address,
   * with a catch URL's token, so that {@link HookPath} finds the sub-path: send only what follows.
   */
  public Hook.Content stripped() {
    return hook.withTarget(target(null)).with(headers(null)).with(hook.eventKey());
  }

  /** Returns the hook with {@value #STAND_IN} in place of what {@link #stripped} removes. */
  public Hook.Content withStandIns() {
    return hook.withTarget(target(STAND_IN)).with(headers(STAND_IN)).with(hook.eventKey());
  }

  /** Whether the hook has a header or parameter in which its source expects its secret. */
  public boolean hasCredential() {
    return Stream.of(names).anyMatch(headers::contains)
        || query().stream().anyMatch(sent -> parameters.contains(parameterName(nameOf(sent))));
  }

  /** Whether the hook's target or headers repeat one of these secrets, even within Base64. */
  public static boolean areInHead(List<String> secrets, Hook.Content hook) {
    var sought = new SecretText(_ -> false);
    secrets.forEach(sought::add);
    secrets.forEach(sought::addInBase64);
    var head = new StringBuilder(hook.target());
    hook.headers().forEach((_, value) -> head.append('\n').append(value));
    return sought.hasValueIn(head.toString());
  }

  /** Returns one of the hook's header values with only its secret parts masked. */
  public String mask(String header, String value) {
    return isSecretName(SecretLocations.normalize(header)) ? HIDDEN : mask(value);
  }

  /** Masks the hook's secrets in other text. Text that has one is also percent-decoded. */
  public String mask(String other) {
    return text.mask(other);
  }

  /** Whether text from outside a request, such as a setting, has a catch URL's token. */
  public static boolean hasCatchUrl(String text) {
    return SecretText.hasCatchUrl(text);
  }

  /** Replaces each secret with the mask, or leaves it out if that is null. */
  private Headers headers(@Nullable String mask) {
    List<String> pairs = new ArrayList<>(2 * names.length);
    for (int i = 0; i < names.length; i++) {
      String name = hook.headers().name(i);
      String value = hook.headers().value(i);
      if (Headers.isInternal(name)) {
        // Not forwarded, but a sink's order key may be an enclosing field. A masked part must
        // still be read as one.
        if (!HIDDEN.equals(mask) || HookPart.isPosition(name)) {
          Collections.addAll(pairs, name, value);
        }
      } else if (isRecord(name)) {
        if (STAND_IN.equals(mask)) {
          Collections.addAll(pairs, name, value);
        }
      } else if (!isSecret(names[i], value)) {
        pairs.add(name);
        pairs.add(name.equalsIgnoreCase("content-type") ? contentType(value, mask) : value);
      } else if (mask != null) {
        Collections.addAll(pairs, name, mask);
      }
    }
    return Headers.of(pairs.toArray(String[]::new));
  }

  /** Keeps the media type, and a multipart body's boundary, which the body repeats anyway. */
  private String contentType(String value, @Nullable String mask) {
    int end = value.indexOf(';');
    if (end < 0 || !text.isIn(value.substring(end + 1))) {
      return value;
    }
    boolean isMultipart = value.regionMatches(true, 0, "multipart/", 0, 10);
    var kept = new StringBuilder();
    for (String parameter : value.substring(end + 1).split(";", -1)) {
      String name = nameOf(parameter);
      if (!text.isIn(parameter) || (isMultipart && name.strip().equalsIgnoreCase("boundary"))) {
        kept.append(';').append(parameter);
      } else if (mask != null
          && text.isIn(parameter.substring(name.length()))
          && !text.isIn(name)) {
        // Quoted, so that the type can still be parsed.
        kept.append(';').append(name).append("=\"" + mask + '"');
      }
    }
    return value.substring(0, end) + (isMultipart || !text.hasValueIn(kept.toString()) ? kept : "");
  }

  private String target(@Nullable String mask) {
    Predicate<String> hasSecret = keptFromSinks();
    List<String> kept = new ArrayList<>();
    for (String parameter : query()) {
      String name = nameOf(parameter);
      boolean hasValue = name.length() < parameter.length();
      boolean secret =
          hasSecret.test(parameter)
              || (hasValue
                  && (isSecretParameter(name)
                      || hasSecret.test(parameter.substring(name.length() + 1))));
      if (!secret) {
        kept.add(parameter);
      } else if (mask != null) {
        kept.add(text.isIn(name) ? mask : name + "=" + mask);
      }
    }
    String query = String.join("&", kept);
    if (text.hasValueIn(query)) {
      // The secret contains an unescaped &.
      return path(mask) + (mask == null ? "" : "?" + mask);
    }
    return path(mask) + (kept.isEmpty() ? "" : "?" + query);
  }

  /**
   * A verified request has shown its secrets. Another token in a link, such as a user's, is data.
   */
  private Predicate<String> keptFromSinks() {
    if (!isForSinks
        || hook.verification() != VerificationStatus.VERIFIED
        || !text.findsEveryValue()) {
      return text::isIn;
    }
    var unknownValues =
        new SecretText(name -> isSecretParameter(name) && !isComparable(parameterName(name)));
    return sent -> text.hasValueIn(sent) || unknownValues.isIn(sent);
  }

  /** Whether the value of that parameter is known, or is none of the source's secrets. */
  private boolean isComparable(String name) {
    return (name.equals("access_token") && !parameters.contains(name))
        || query().stream().anyMatch(sent -> parameterName(nameOf(sent)).equals(name));
  }

  private String path(@Nullable String mask) {
    int mark = hook.target().indexOf('?');
    String path = mark < 0 ? hook.target() : hook.target().substring(0, mark);
    HookPath parts = HookPath.of(hook.source(), path);
    if (parts.subPath().isEmpty() && !parts.hasToken()) {
      return path;
    }
    String maskedSegment = "/" + Objects.requireNonNullElse(mask, HIDDEN);
    var subPath = new StringBuilder();
    for (String segment : SEGMENT_START.split(parts.subPath(), -1)) {
      subPath.append(
          !segment.isEmpty() && text.isIn(segment.substring(1)) ? maskedSegment : segment);
    }
    if (text.hasValueIn(subPath.toString())) {
      // The secret contains a slash, as Base64 does.
      subPath.replace(0, subPath.length(), maskedSegment);
    }
    if (HIDDEN.equals(mask) && parts.hasToken()) {
      return parts.prefix() + HIDDEN + subPath;
    }
    // The rest of the path stays as it was sent, with any repeated slashes.
    return path.substring(0, path.length() - parts.subPath().length()) + subPath;
  }

  private List<String> query() {
    int mark = hook.target().indexOf('?');
    return mark < 0 ? List.of() : List.of(hook.target().substring(mark + 1).split("&", -1));
  }

  private static String nameOf(String parameter) {
    int equals = parameter.indexOf('=');
    return equals < 0 ? parameter : parameter.substring(0, equals);
  }

  /** Verification is stricter about a name, but a request that fails it may still be stored. */
  private static String parameterName(String sent) {
    String name = SecretText.decode(sent).replace('+', ' ').strip().toLowerCase(Locale.ROOT);
    return name.endsWith("[]") ? name.substring(0, name.length() - 2) : name;
  }
}
