package dev.highwater.ingest.claim;

import dev.highwater.hook.HookId;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and verifies claim tokens: a hook id and its HMAC-SHA256 as 64 base64url characters. Each
 * hook has one token per key. Immutable.
 */
final class ClaimTokenCodec {
  private static final String ALGORITHM = "HmacSHA256";
  private static final int LENGTH = 64;
  private static final int ID_BYTES = 16;

  private final List<SecretKeySpec> keys;

  /** The first key signs, and all verify. */
  ClaimTokenCodec(List<byte[]> keys) {
    this.keys = keys.stream().map(key -> new SecretKeySpec(key, ALGORITHM)).toList();
  }

  String encode(HookId id) {
    byte[] idBytes = ByteBuffer.allocate(ID_BYTES).putLong(id.high()).putLong(id.low()).array();
    byte[] token = Arrays.copyOf(idBytes, ID_BYTES + 32);
    System.arraycopy(sign(keys.getFirst(), idBytes), 0, token, ID_BYTES, 32);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(token);
  }

  /** The token's hook id, or null if the token is invalid. Compares in constant time. */
  @Nullable HookId decode(String token) {
    if (token.length() != LENGTH) {
      return null;
    }
    byte[] bytes;
    try {
      bytes = Base64.getUrlDecoder().decode(token);
    } catch (IllegalArgumentException e) {
      return null;
    }
    byte[] idBytes = Arrays.copyOf(bytes, ID_BYTES);
    byte[] signature = Arrays.copyOfRange(bytes, ID_BYTES, bytes.length);
    if (keys.stream().noneMatch(key -> MessageDigest.isEqual(sign(key, idBytes), signature))) {
      return null;
    }
    ByteBuffer id = ByteBuffer.wrap(idBytes);
    return new HookId(id.getLong(), id.getLong());
  }

  private static byte[] sign(SecretKeySpec key, byte[] idBytes) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      return mac.doFinal(idBytes);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM does not provide " + ALGORITHM, e);
    }
  }
}
