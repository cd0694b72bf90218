package dev.highwater.source.signature.x509;

import dev.highwater.testing.TestRsaKeys;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Returns one configurable result for every URL and records the calls. */
public final class FakeCertificateSource implements SigningCertificateSource {
  static final KeyPair KEYS = keys();
  static final KeyPair OTHER_KEYS = keys();
  static final long FROM = Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();
  static final long TO = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();

  public final List<CertificateUrl> requested = new ArrayList<>();
  public final List<CertificateUrl> verified = new ArrayList<>();
  final List<Integer> held = new ArrayList<>();
  Result result = new Found(new SigningCertificate(KEYS.getPublic(), FROM, TO));

  @Override
  public Result find(CertificateUrl url, int heldBytes) {
    requested.add(url);
    held.add(heldBytes);
    return result;
  }

  @Override
  public void markVerified(CertificateUrl url, SigningCertificate certificate) {
    verified.add(url);
  }

  static String sign(String algorithm, String text) {
    return sign(KEYS, algorithm, text);
  }

  static String sign(KeyPair keys, String algorithm, String text) {
    try {
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(keys.getPrivate());
      signature.update(text.getBytes(StandardCharsets.UTF_8));
      return Base64.getEncoder().encodeToString(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static KeyPair keys() {
    try {
      return TestRsaKeys.next(2048);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
