package dev.highwater.source.signature.curve;

import dev.highwater.net.BouncyCastle;
import java.security.interfaces.EdECPublicKey;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.jspecify.annotations.Nullable;

/**
 * An Ed25519 key, decoded once. Thread-safe.
 *
 * <p>A key outside the prime-order group verifies nothing: no key generator produces one, and
 * anyone can sign for one of small order. RFC 8032 allows either verdict on a signature whose R has
 * a small-order component, so this and the JDK can differ there. Only the key's owner can create
 * such a signature.
 */
public final class Ed25519Verifier {
  static {
    BouncyCastle.useJavaOnly();
  }

  private final Ed25519.@Nullable PublicPoint point;

  public Ed25519Verifier(EdECPublicKey key) {
    // A SubjectPublicKeyInfo ends with the raw key.
    byte[] keyInfo = key.getEncoded();
    point = Ed25519.validatePublicKeyFullExport(keyInfo, keyInfo.length - Ed25519.PUBLIC_KEY_SIZE);
  }

  /** The signature may have any length. */
  public boolean verifies(byte[] content, byte[] signature) {
    return point != null
        && signature.length == Ed25519.SIGNATURE_SIZE
        && Ed25519.verify(signature, 0, point, content, 0, content.length);
  }
}
