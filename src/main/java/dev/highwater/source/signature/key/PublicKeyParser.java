package dev.highwater.source.signature.key;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyOperation;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.text.ParseException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads public keys in the formats that senders publish. */
public final class PublicKeyParser {
  private static final int ED25519_LENGTH = 32;
  private static final HexFormat HEX = HexFormat.of();

  private PublicKeyParser() {}

  /** Reads PEM, its base64 alone, a JWK, or a raw Ed25519 key in base64. Null for anything else. */
  public static @Nullable PublicSenderKey key(String text) {
    try {
      if (text.strip().startsWith("{")) {
        return fromJwk(JSONObjectUtils.parse(text));
      }
      byte[] bytes =
          Base64.getDecoder()
              .decode(text.replaceAll("-----(BEGIN|END) (RSA )?PUBLIC KEY-----|\\s|\\\\n", ""));
      PublicKey key =
          text.contains("BEGIN RSA")
              ? fromPkcs1(bytes)
              : bytes.length == ED25519_LENGTH ? fromRawEd25519(bytes) : fromKeyInfo(bytes);
      return key == null ? null : PublicSenderKey.of(key);
    } catch (ParseException | IllegalArgumentException malformed) {
      return null;
    }
  }

  /** Reads one certificate in PEM or its base64 alone. Null for anything else. */
  public static @Nullable X509Certificate certificate(String text) {
    try {
      byte[] bytes =
          Base64.getDecoder()
              .decode(text.replaceAll("-----(BEGIN|END) CERTIFICATE-----|\\s|\\\\n", ""));
      var in = new ByteArrayInputStream(bytes);
      var certificate =
          (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
      return in.available() == 0 ? certificate : null;
    } catch (CertificateException | IllegalArgumentException malformed) {
      return null;
    }
  }

  private static @Nullable PublicSenderKey fromJwk(Map<String, Object> json) {
    // Some serializers write an empty string for a member that is not set.
    json.values().removeIf(""::equals);
    try {
      JWK jwk = JWK.parse(json);
      PublicKey key =
          switch (jwk) {
            case RSAKey rsa -> rsa.toPublicKey();
            case ECKey ec -> ec.toPublicKey();
            case OctetKeyPair pair when pair.getCurve().equals(Curve.Ed25519) ->
                fromRawEd25519(pair.getDecodedX());
            default -> null;
          };
      if (key == null || jwk.isPrivate() || !isForSignatures(jwk)) {
        return null;
      }
      return new PublicSenderKey(
          key,
          jwk.getAlgorithm() == null ? null : JWSAlgorithm.parse(jwk.getAlgorithm().getName()),
          json.get("endorsements") instanceof List<?> channels ? channels : List.of());
    } catch (ParseException | JOSEException | RuntimeException malformed) {
      // Nimbus reports some missing members with unchecked exceptions.
      return null;
    }
  }

  /** Some serializers write an empty {@code key_ops} for none. */
  private static boolean isForSignatures(JWK jwk) {
    Set<KeyOperation> operations = jwk.getKeyOperations();
    return (jwk.getKeyUse() == null || jwk.getKeyUse().equals(KeyUse.SIGNATURE))
        && (operations == null || operations.isEmpty() || operations.contains(KeyOperation.VERIFY));
  }

  /** Adds the SubjectPublicKeyInfo header of RFC 8410. Anyone can sign for a key of zeros. */
  private static @Nullable PublicKey fromRawEd25519(byte[] key) {
    return Arrays.equals(key, new byte[ED25519_LENGTH])
        ? null
        : fromKeyInfo(HEX.parseHex("302a300506032b6570032100" + HEX.formatHex(key)));
  }

  /** Adds the SubjectPublicKeyInfo header of RFC 3279, with its two lengths. */
  private static @Nullable PublicKey fromPkcs1(byte[] key) {
    String header =
        "3082%04x300d06092a864886f70d01010105000382%04x00"
            .formatted(key.length + 20, key.length + 1);
    return fromKeyInfo(HEX.parseHex(header + HEX.formatHex(key)));
  }

  private static @Nullable PublicKey fromKeyInfo(byte[] keyInfo) {
    for (String type : List.of("RSA", "RSASSA-PSS", "EC", "Ed25519")) {
      try {
        return KeyFactory.getInstance(type).generatePublic(new X509EncodedKeySpec(keyInfo));
      } catch (GeneralSecurityException otherType) {
        // Each factory reads only its own type.
      }
    }
    return null;
  }
}
