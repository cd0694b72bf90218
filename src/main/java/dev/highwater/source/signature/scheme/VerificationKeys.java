package dev.highwater.source.signature.scheme;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.highwater.source.signature.ProviderSignatureSchemes;
import dev.highwater.source.signature.key.PublicKeyParser;
import dev.highwater.source.signature.key.PublicSenderKey;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A source's prepared keys for one kind of signature.
 *
 * @param keys one per secret of the right format and per encoding; may be empty
 * @param positions for each key, that of its secret
 * @param padded whether one of those secrets starts or ends with whitespace
 */
public record VerificationKeys(
    AcceptedSignatureType check,
    List<VerificationKey> keys,
    List<Integer> positions,
    boolean padded) {
  private static final String TOKEN_RULE =
      "that can be sent: at most "
          + SchemeVerifier.MAX_SIGNATURE_LENGTH
          + " characters, and in a header printable ASCII without a space at its ends";

  /**
   * Prepares the keys for each check of a scheme. A key pair gets a check with its own label.
   *
   * @param takesWhsec whether any of the provider's schemes has such secrets
   * @param usable set to true at the index of each secret that a check can use
   */
  public static List<VerificationKeys> of(
      SignatureScheme scheme, List<String> secrets, boolean takesWhsec, boolean[] usable) {
    List<VerificationKeys> all = new ArrayList<>();
    for (AcceptedSignatureType check : scheme.checks()) {
      List<VerificationKey> keys = new ArrayList<>();
      List<Integer> positions = new ArrayList<>();
      boolean padded = false;
      for (int i = 0; i < secrets.size(); i++) {
        if (isVersionLabel(secrets, i, takesWhsec)) {
          usable[i] = true;
          continue;
        }
        byte[] bytes = check.secret().decode(secrets.get(i));
        VerificationKey key =
            bytes == null || !isSendable(scheme, check, bytes)
                ? null
                : prepare(check.algorithm(), bytes);
        key = key == null ? publishedKeyOf(check, secrets.get(i)) : key;
        if (key != null && check.secret() == SecretFormat.KEY_PAIR) {
          var own = check.withLabel(SecretFormat.publicKeyOf(secrets.get(i)));
          all.add(new VerificationKeys(own, List.of(key), List.of(i), false));
          usable[i] = true;
        } else if (key != null) {
          keys.add(key);
          latin1KeyOf(check, secrets.get(i)).ifPresent(keys::add);
          positions.addAll(Collections.nCopies(keys.size() - positions.size(), i));
          usable[i] = true;
          padded |= !isPublishedKey(check) && !secrets.get(i).equals(secrets.get(i).strip());
        }
      }
      all.add(new VerificationKeys(check, List.copyOf(keys), List.copyOf(positions), padded));
    }
    return List.copyOf(all);
  }

  /** YAML splits an unquoted {@code [v1,whsec_…]}, and anyone could sign with the first piece. */
  private static boolean isVersionLabel(List<String> secrets, int i, boolean takesWhsec) {
    return secrets.get(i).equals("v1")
        && secrets.size() > 1
        && (takesWhsec || secrets.stream().anyMatch(secret -> secret.startsWith("whsec_")));
  }

  /** A public key is never raw text, so that format takes it as senders publish it. */
  private static @Nullable VerificationKey publishedKeyOf(
      AcceptedSignatureType check, String text) {
    // Not a JWK, whose own algorithm would be ignored.
    PublicSenderKey key =
        isPublishedKey(check) && !text.contains("{") ? PublicKeyParser.key(text) : null;
    return key == null ? null : prepare(check.algorithm(), key.keyInfo());
  }

  private static boolean isPublishedKey(AcceptedSignatureType check) {
    return check.secret() == SecretFormat.RAW && check.algorithm().hasPublicKey();
  }

  /** Python's requests and other clients ignore the challenge's charset and send ISO-8859-1. */
  private static Optional<VerificationKey> latin1KeyOf(AcceptedSignatureType check, String secret) {
    return check.secret() == SecretFormat.USER_AND_PASSWORD
            && !US_ASCII.newEncoder().canEncode(secret)
            && ISO_8859_1.newEncoder().canEncode(secret)
        ? Optional.ofNullable(prepare(check.algorithm(), secret.getBytes(ISO_8859_1)))
        : Optional.empty();
  }

  /**
   * Whether a request could carry this token. Headers reliably carry only printable ASCII without
   * surrounding spaces.
   */
  private static boolean isSendable(
      SignatureScheme scheme, AcceptedSignatureType check, byte[] secret) {
    if (check.algorithm() != SignatureAlgorithm.TOKEN) {
      return true;
    }
    return check.encoding().lengthOf(secret) <= SchemeVerifier.MAX_SIGNATURE_LENGTH
        && (check.encoding() != SignatureEncoding.RAW
            || !scheme.location().isHeader()
            || isFieldValue(secret));
  }

  private static boolean isFieldValue(byte[] text) {
    for (byte b : text) {
      if ((b < ' ' && b != '\t') || b > '~') {
        return false;
      }
    }
    return text[0] > ' ' && text[text.length - 1] > ' ';
  }

  /** Returns null if the key does not fit this algorithm; it may fit another check. */
  private static @Nullable VerificationKey prepare(SignatureAlgorithm algorithm, byte[] key) {
    try {
      return algorithm.prepare(key);
    } catch (GeneralSecurityException notAKey) {
      return null;
    }
  }

  /** Describes the accepted secret formats, for an error message. */
  public static String expected(List<ProviderSignatureSchemes.Variant> variants) {
    Set<String> forms = new LinkedHashSet<>();
    for (ProviderSignatureSchemes.Variant variant : variants) {
      for (AcceptedSignatureType check : variant.scheme().checks()) {
        String form =
            isPublishedKey(check)
                ? "a public key of the algorithm in PEM or base64"
                : check.secret().expected();
        forms.add(check.algorithm() == SignatureAlgorithm.TOKEN ? form + " " + TOKEN_RULE : form);
      }
    }
    return String.join("; or ", forms);
  }

  /** Omits the keys. */
  @Override
  public String toString() {
    return keys.size() + " keys for " + check;
  }
}
