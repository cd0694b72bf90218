package dev.highwater.source.signature;

import dev.highwater.redaction.SecretLocations;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The headers, query parameters and body fields that carry a source's secret verbatim and must be
 * redacted.
 *
 * @param headers in lower case
 * @param fields see {@link SecretLocations#fieldOf}
 * @param signatureHeaders in lower case; not secret, but wrong once the body changes
 * @param prefixes what stands before the secret within its value
 * @param reusableSignatures see {@link SecretLocations#reusableSignatures}
 */
public record SecretHeadersAndParameters(
    Set<String> headers,
    Set<String> parameters,
    Set<String> fields,
    Set<String> signatureHeaders,
    Set<String> prefixes,
    @Nullable SecretLocations reusableSignatures) {
  static final SecretHeadersAndParameters NONE = new SecretHeadersAndParameters(Set.of(), Set.of());

  public SecretHeadersAndParameters {
    headers = Set.copyOf(headers);
    parameters = Set.copyOf(parameters);
    fields = Set.copyOf(fields);
    signatureHeaders = Set.copyOf(signatureHeaders);
    prefixes = Set.copyOf(prefixes);
  }

  public SecretHeadersAndParameters(
      Set<String> headers,
      Set<String> parameters,
      Set<String> fields,
      Set<String> signatureHeaders,
      Set<String> prefixes) {
    this(headers, parameters, fields, signatureHeaders, prefixes, null);
  }

  public SecretHeadersAndParameters(Set<String> headers, Set<String> parameters) {
    this(headers, parameters, Set.of(), Set.of(), Set.of());
  }

  /** For a verifier whose requests have no secret, but a signature that fits other bodies too. */
  public static SecretHeadersAndParameters ofReusableSignature(
      Set<String> headers, Set<String> fields, Set<String> prefixes) {
    var signature = new SecretLocations(headers, Set.of(), fields, Set.of(), prefixes, true);
    return new SecretHeadersAndParameters(
        Set.of(), Set.of(), Set.of(), Set.of(), Set.of(), signature);
  }
}
