package dev.highwater.redaction;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;

/** Masks a hook's {@link RequestTokens} in any number of texts from its body. Immutable. */
public record TokenMasker(List<String> tokens, List<String> base64Forms) {

  public static final TokenMasker NONE = new TokenMasker(List.of());

  public TokenMasker(List<String> tokens) {
    this(tokens, SecretSpans.base64FormsOf(tokens));
  }

  /** For a single value, such as an event id. */
  public String maskValue(String value) {
    String shown = value;
    for (String token : tokens) {
      shown = shown.replace(token, RequestSecrets.HIDDEN);
    }
    return maskJson(shown);
  }

  /** Leaves numbers alone, so that the JSON stays valid. */
  public String maskJson(String json) {
    if (tokens.isEmpty()) {
      return json;
    }
    var spans = new SecretSpans(json.getBytes(UTF_8));
    spans.addCopiesInAnySpelling(tokens);
    base64Forms.forEach(spans::addEncodedCopy);
    if (spans.isEmpty()) {
      return json;
    }
    return spans.isWithheld() ? RequestSecrets.HIDDEN : new String(spans.masked(), UTF_8);
  }

  /** Omits the tokens. */
  @Override
  public String toString() {
    return "TokenMasker";
  }
}
