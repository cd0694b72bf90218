package dev.highwater.source.signature.key;

import com.nimbusds.jose.JWSAlgorithm;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** An HMAC secret. Nimbus would refuse one shorter than the hash, which senders do use. */
public final class SharedSenderKey implements SenderKey {
  private final JWSAlgorithm algorithm;
  private final SecretKeySpec key;
  private final Function<String, SharedSenderKey> reader;

  /**
   * Creates a key for HS256, HS384 or HS512.
   *
   * @param reader makes a key of the same algorithm from another secret in the same format
   */
  public SharedSenderKey(
      JWSAlgorithm algorithm, byte[] secret, Function<String, SharedSenderKey> reader) {
    this.reader = reader;
    this.algorithm = algorithm;
    this.key = new SecretKeySpec(secret, algorithm.getName().replace("HS", "HmacSHA"));
  }

  public SharedSenderKey withSecret(String other) {
    return reader.apply(other);
  }

  public JWSAlgorithm algorithm() {
    return algorithm;
  }

  @Override
  public boolean verifies(SignedBytes signed) {
    return signed.algorithm().equals(algorithm)
        && MessageDigest.isEqual(sign(signed.content()), signed.signature());
  }

  public byte[] sign(byte[] content) {
    try {
      Mac mac = Mac.getInstance(key.getAlgorithm());
      mac.init(key);
      return mac.doFinal(content);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(algorithm + " is unavailable", e);
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SharedSenderKey that && key.equals(that.key);
  }

  /** Constant, because the default {@code toString} prints it. */
  @Override
  public int hashCode() {
    return key.getAlgorithm().hashCode();
  }
}
