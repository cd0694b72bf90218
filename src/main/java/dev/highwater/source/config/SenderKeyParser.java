package dev.highwater.source.config;

import com.nimbusds.jose.JWSAlgorithm;
import dev.highwater.config.SettingValueParser;
import dev.highwater.source.SourceConfigurationException;
import dev.highwater.source.signature.InvalidSecretException;
import dev.highwater.source.signature.key.PublicKeyParser;
import dev.highwater.source.signature.key.PublicSenderKey;
import dev.highwater.source.signature.key.SharedSenderKey;
import dev.highwater.source.signature.scheme.SecretFormat;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the {@code secrets} of a standard scheme into keys of the configured type. */
final class SenderKeyParser {
  /** A bare Ed25519 key in base64 cannot be told from a random secret; longer ones can. */
  private static final int BARE_KEY_LENGTH = 44;

  private SenderKeyParser() {}

  /** Reads HMAC secrets that are written as the setting at {@code formKey} says. */
  static List<SharedSenderKey> sharedKeys(
      String formKey, @Nullable String form, JWSAlgorithm algorithm, List<String> secrets) {
    SecretFormat format = format(formKey, form);
    List<SharedSenderKey> keys = new ArrayList<>();
    for (String secret : secrets) {
      byte[] bytes = format.decode(secret);
      if (bytes == null || secret.contains("PUBLIC KEY-----")) {
        throw InvalidSecretException.invalidIdentifier(
            keys.size(),
            "a shared secret (" + format.expected() + "), not a public key or zeros only");
      }
      keys.add(
          new SharedSenderKey(
              algorithm,
              bytes,
              other -> sharedKeys(formKey, form, algorithm, List.of(other)).getFirst()));
    }
    return keys;
  }

  /** The same, refusing a public key in any notation: anyone could sign with it. */
  static List<SharedSenderKey> tokenSecrets(
      String formKey, @Nullable String form, JWSAlgorithm algorithm, List<String> secrets) {
    for (int i = 0; i < secrets.size(); i++) {
      String secret = secrets.get(i).strip();
      if (secret.contains("-----BEGIN")
          || (secret.length() > BARE_KEY_LENGTH && PublicKeyParser.key(keyIn(secret)) != null)) {
        throw InvalidSecretException.invalidIdentifier(
            i, "a shared secret for " + algorithm + ", not a key or certificate");
      }
    }
    return sharedKeys(formKey, form, algorithm, secrets);
  }

  private static SecretFormat format(String key, @Nullable String name) {
    return switch (name == null ? "raw" : SettingValueParser.keyword(name)) {
      case "raw" -> SecretFormat.RAW;
      case "hex" -> SecretFormat.HEX;
      case "base64" -> SecretFormat.BASE64;
      default ->
          throw new SourceConfigurationException(key, "is not known; use raw, hex or base64");
    };
  }

  /** Reads public keys for an algorithm, which messages call {@code label}. */
  static List<PublicSenderKey> publicKeys(
      JWSAlgorithm algorithm, String label, List<String> texts) {
    List<PublicSenderKey> keys = new ArrayList<>();
    for (String text : texts) {
      PublicSenderKey key = PublicKeyParser.key(text);
      if (key == null || !key.suits(algorithm)) {
        throw InvalidSecretException.invalidIdentifier(
            keys.size(),
            "a public key for " + label + " as PEM, base64 or a JWK; RSA needs 2048 to 8192 bits");
      }
      keys.add(key);
    }
    return keys;
  }

  /** The same, where a certificate stands for its key. */
  static List<PublicSenderKey> publicKeysOrCertificates(
      JWSAlgorithm algorithm, List<String> texts) {
    return publicKeys(
        algorithm, algorithm.getName(), texts.stream().map(SenderKeyParser::keyIn).toList());
  }

  private static String keyIn(String text) {
    X509Certificate certificate = PublicKeyParser.certificate(text);
    return certificate == null
        ? text
        : Base64.getEncoder().encodeToString(certificate.getPublicKey().getEncoded());
  }
}
