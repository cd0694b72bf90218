package dev.highwater.source.signature.key;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.util.Base64URL;
import dev.highwater.source.signature.curve.EcdsaVerifier;
import dev.highwater.source.signature.curve.Ed25519Verifier;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An RSA, ECDSA or Ed25519 public key. Thread-safe. */
public final class PublicSenderKey implements SenderKey {
  private static final int MIN_RSA_BITS = 2048;
  private static final int MAX_RSA_BITS = 8192;

  /** Two names of one algorithm. */
  private static final Set<JWSAlgorithm> ED25519 = Set.of(JWSAlgorithm.EdDSA, JWSAlgorithm.Ed25519);

  private static final Map<JWSAlgorithm, String> ECDSA_DIGESTS =
      Map.of(
          JWSAlgorithm.ES256,
          "SHA-256",
          JWSAlgorithm.ES384,
          "SHA-384",
          JWSAlgorithm.ES512,
          "SHA-512");

  private final PublicKey key;
  private final @Nullable JWSAlgorithm onlyFor;
  private final List<?> endorsements;
  private final Predicate<SignedBytes> check;

  /**
   * Prepares a key for many checks.
   *
   * @param onlyFor the algorithm to which its publisher restricts it, if any
   * @param endorsements the Bot Framework channels for which it may sign; empty for all
   */
  PublicSenderKey(PublicKey key, @Nullable JWSAlgorithm onlyFor, List<?> endorsements) {
    this.key = key;
    this.endorsements = endorsements;
    this.onlyFor = onlyFor;
    this.check = prepare(key);
  }

  public static PublicSenderKey of(PublicKey key) {
    return new PublicSenderKey(key, null, List.of());
  }

  /** The key as a SubjectPublicKeyInfo. */
  public byte[] keyInfo() {
    return key.getEncoded();
  }

  /** Ed25519 has two names. */
  public static boolean isSameAlgorithm(JWSAlgorithm one, JWSAlgorithm other) {
    return one.equals(other) || (ED25519.contains(one) && ED25519.contains(other));
  }

  /** Whether any public key can check this algorithm. */
  public static boolean supports(JWSAlgorithm algorithm) {
    return JWSAlgorithm.Family.RSA.contains(algorithm)
        || ECDSA_DIGESTS.containsKey(algorithm)
        || ED25519.contains(algorithm);
  }

  /** Whether this key has the type and size that the algorithm needs. */
  public boolean suits(JWSAlgorithm algorithm) {
    boolean allowed = onlyFor == null || onlyFor.equals(algorithm);
    return switch (key) {
      case RSAPublicKey rsa ->
          allowed
              && JWSAlgorithm.Family.RSA.contains(algorithm)
              && rsa.getModulus().bitLength() >= MIN_RSA_BITS
              && rsa.getModulus().bitLength() <= MAX_RSA_BITS;
      case ECPublicKey ec ->
          allowed
              && ECDSA_DIGESTS.containsKey(algorithm)
              && Curve.forJWSAlgorithm(algorithm)
                  .contains(Curve.forECParameterSpec(ec.getParams()));
      case EdECPublicKey _ ->
          ED25519.contains(algorithm) && (onlyFor == null || ED25519.contains(onlyFor));
      default -> false;
    };
  }

  @Override
  public boolean verifies(SignedBytes signed) {
    String channel = signed.channel();
    boolean endorsed = channel == null || endorsements.isEmpty() || endorsements.contains(channel);
    return endorsed && suits(signed.algorithm()) && check.test(signed);
  }

  private static Predicate<SignedBytes> prepare(PublicKey key) {
    return switch (key) {
      case EdECPublicKey ed25519 -> {
        var verifier = new Ed25519Verifier(ed25519);
        yield signed -> verifier.verifies(signed.content(), signed.signature());
      }
      case ECPublicKey ec -> {
        var verifier = new EcdsaVerifier(ec);
        yield signed -> verifier.verifiesConcatenated(ecdsaDigest(signed), signed.signature());
      }
      default -> signed -> verifiesRsa(key, signed);
    };
  }

  private static byte[] ecdsaDigest(SignedBytes signed) {
    try {
      return MessageDigest.getInstance(ECDSA_DIGESTS.get(signed.algorithm()))
          .digest(signed.content());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-2", e);
    }
  }

  private static boolean verifiesRsa(PublicKey key, SignedBytes signed) {
    try {
      var header = new JWSHeader(signed.algorithm());
      return new DefaultJWSVerifierFactory()
          .createJWSVerifier(header, key)
          .verify(header, signed.content(), Base64URL.encode(signed.signature()));
    } catch (JOSEException malformed) {
      return false;
    }
  }
}
