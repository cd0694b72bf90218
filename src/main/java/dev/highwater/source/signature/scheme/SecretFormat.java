package dev.highwater.source.signature.scheme;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/** How a key is written in the configuration. */
public enum SecretFormat {
  /** The whole text is the key. */
  RAW("any text") {
    @Override
    byte @Nullable [] read(String secret) {
      return secret.getBytes(StandardCharsets.UTF_8);
    }
  },

  HEX("hex digits") {
    @Override
    byte @Nullable [] read(String secret) {
      return SignatureEncoding.HEX.decode(secret);
    }
  },

  /** Standard alphabet, with or without padding. */
  BASE64("base64") {
    @Override
    byte @Nullable [] read(String secret) {
      return SignatureEncoding.decodeBase64(secret);
    }
  },

  /**
   * Base64 with an optional {@code whsec_} prefix. The standard alphabet has no {@code _}, so a
   * misspelt prefix is an error rather than a different key.
   */
  WHSEC("base64, with or without whsec_ in front (Polar's secrets need the type polar)") {
    @Override
    byte @Nullable [] read(String secret) {
      return SignatureEncoding.decodeBase64(
          withoutPrefix(secret, secret.startsWith(VERSIONED_WHSEC) ? VERSIONED_WHSEC : "whsec_"));
    }
  },

  /** {@code user:password}, as in Basic authentication. An API key stands for either half. */
  USER_AND_PASSWORD("a user, a colon and a password, or a key with a colon before or after it") {
    @Override
    byte @Nullable [] read(String secret) {
      return secret.contains(":") && secret.length() > 1 ? RAW.read(secret) : null;
    }
  },

  /** Base64 of a public key after {@code whpk_}. */
  WHPK("a public key in base64 after whpk_") {
    @Override
    byte @Nullable [] read(String secret) {
      String key = withoutPrefix(secret, "whpk_");
      return key.length() == secret.length() ? null : SignatureEncoding.decodeBase64(key);
    }
  },

  /**
   * Braintree's {@code public:private}. The public key labels the signature, and the SHA-1 of the
   * private key is the key. Not for custom schemes.
   */
  KEY_PAIR("the public key, a colon and the private key") {
    @Override
    byte @Nullable [] read(String secret) {
      if (!secret.matches("[\\w-]+:\\S+")) {
        return null;
      }
      String privateKey = secret.substring(secret.indexOf(':') + 1);
      try {
        return MessageDigest.getInstance("SHA-1")
            .digest(privateKey.getBytes(StandardCharsets.UTF_8));
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("SHA-1 is unavailable", e);
      }
    }
  };

  /** How Supabase shows its secrets. */
  private static final String VERSIONED_WHSEC = "v1,whsec_";

  private final String expected;

  SecretFormat(String expected) {
    this.expected = expected;
  }

  /** Describes the format, for an error message. */
  public String expected() {
    return expected;
  }

  /**
   * Returns the key, or null if it is malformed or all zeros. Anyone can forge HMAC and Ed25519
   * signatures for a zero key.
   */
  public byte @Nullable [] decode(String secret) {
    byte[] key = read(secret);
    return key == null || isZero(key) ? null : key;
  }

  /** Returns the first half of a valid {@link #KEY_PAIR}. */
  public static String publicKeyOf(String secret) {
    return secret.substring(0, secret.indexOf(':'));
  }

  private static boolean isZero(byte[] key) {
    for (byte b : key) {
      if (b != 0) {
        return false;
      }
    }
    return true;
  }

  abstract byte @Nullable [] read(String secret);

  private static String withoutPrefix(String text, String prefix) {
    return text.startsWith(prefix) ? text.substring(prefix.length()) : text;
  }
}
