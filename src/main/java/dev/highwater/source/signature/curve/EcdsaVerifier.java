package dev.highwater.source.signature.curve;

import dev.highwater.net.BouncyCastle;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.util.List;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.DSAEncoding;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.PlainDSAEncoding;
import org.bouncycastle.crypto.signers.StandardDSAEncoding;
import org.jspecify.annotations.Nullable;

/**
 * An ECDSA key, which keeps a few kilobytes of precomputed points between checks. Thread-safe.
 *
 * <p>A key that is not a point of P-256, P-384 or P-521 verifies nothing. Both s and its negation
 * are valid, as the standard has it: senders do not normalize them.
 */
public final class EcdsaVerifier {
  private static final List<String> CURVES = List.of("P-256", "P-384", "P-521");

  /** The longest signature: DER on P-521. Also bounds how deep the parser can nest. */
  private static final int MAX_SIGNATURE_BYTES = 139;

  static {
    BouncyCastle.useJavaOnly();
  }

  private final @Nullable ECPublicKeyParameters key;
  private final ECPublicKey jdkKey;

  public EcdsaVerifier(ECPublicKey key) {
    this.jdkKey = key;
    this.key = convert(key);
  }

  /** Checks a signature in DER. As with the JDK, an integer may lack its leading zero. */
  public boolean verifiesDer(byte[] digest, byte[] signature) {
    return verifies(digest, signature, StandardDSAEncoding.INSTANCE);
  }

  /** Checks r followed by s, each as long as the curve's order. */
  public boolean verifiesConcatenated(byte[] digest, byte[] signature) {
    return verifies(digest, signature, PlainDSAEncoding.INSTANCE);
  }

  private boolean verifies(byte[] digest, byte[] signature, DSAEncoding encoding) {
    if (key == null || signature.length > MAX_SIGNATURE_BYTES) {
      return false;
    }
    BigInteger[] values;
    try {
      values = encoding.decode(key.getParameters().getN(), signature);
    } catch (IOException | RuntimeException malformed) {
      // The decoder reports unexpected structures with several unchecked exceptions.
      return encoding instanceof StandardDSAEncoding && jdkVerifiesDer(digest, signature);
    }
    var signer = new ECDSASigner();
    signer.init(false, key);
    return signer.verifySignature(digest, values[0], values[1]);
  }

  private boolean jdkVerifiesDer(byte[] digest, byte[] signature) {
    try {
      Signature check = Signature.getInstance("NONEwithECDSA");
      check.initVerify(jdkKey);
      check.update(digest);
      return check.verify(signature);
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }

  private static @Nullable ECPublicKeyParameters convert(ECPublicKey key) {
    for (String name : CURVES) {
      X9ECParameters curve = CustomNamedCurves.getByName(name);
      if (curve.getN().equals(key.getParams().getOrder())) {
        try {
          return new ECPublicKeyParameters(
              curve.getCurve().validatePoint(key.getW().getAffineX(), key.getW().getAffineY()),
              new ECDomainParameters(curve));
        } catch (IllegalArgumentException notOnTheCurve) {
          return null;
        }
      }
    }
    return null;
  }
}
