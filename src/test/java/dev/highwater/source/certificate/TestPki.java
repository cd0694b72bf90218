package dev.highwater.source.certificate;

import dev.highwater.testing.TestRsaKeys;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Generates test certificates as raw DER. The JDK has no API for this, and keytool takes seconds.
 */
public final class TestPki {
  private static final byte[] SHA256_WITH_RSA = oid(1, 2, 840, 113549, 1, 1, 11);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final char[] PASSWORD = "for-this-test".toCharArray();
  private static long serial = 1;

  private TestPki() {}

  /** A certificate with its key. */
  public record Identity(X509Certificate certificate, KeyPair keys) {
    public String pem() {
      return TestPki.pem(certificate);
    }

    /** A signature in base64. */
    public String sign(String algorithm, String text) {
      try {
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(keys.getPrivate());
        signature.update(text.getBytes(StandardCharsets.UTF_8));
        return Base64.getEncoder().encodeToString(signature.sign());
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** A self-signed root authority. */
  public static Identity authority(String name) {
    return create(name, List.of(), null, true, 2048, year(2020), year(2040));
  }

  /** An intermediate authority. */
  public static Identity authority(String name, Identity issuer) {
    return create(name, List.of(), issuer, true, 2048, year(2020), year(2040));
  }

  public static Identity authority(String name, Identity issuer, Instant to) {
    return create(name, List.of(), issuer, true, 2048, year(2020), to);
  }

  /** A certificate with a common name and optional DNS names. */
  public static Identity issue(Identity issuer, String name, String... alternatives) {
    return create(name, List.of(alternatives), issuer, false, 2048, year(2020), year(2040));
  }

  public static Identity issue(Identity issuer, String name, Instant from, Instant to) {
    return create(name, List.of(), issuer, false, 2048, from, to);
  }

  static Identity selfSigned(String name) {
    return create(name, List.of(), null, false, 2048, year(2020), year(2040));
  }

  static Identity weak(Identity issuer, String name) {
    return create(name, List.of(), issuer, false, 1024, year(2020), year(2040));
  }

  public static String pem(X509Certificate certificate) {
    try {
      return "-----BEGIN CERTIFICATE-----\n"
          + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate.getEncoded())
          + "\n-----END CERTIFICATE-----\n";
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  public static Set<TrustAnchor> anchors(Identity authority) {
    return Set.of(new TrustAnchor(authority.certificate(), null));
  }

  /** Serves as that identity. */
  public static SSLContext serving(Identity identity) {
    try {
      KeyStore keys = empty();
      keys.setKeyEntry(
          "own",
          identity.keys().getPrivate(),
          PASSWORD,
          new X509Certificate[] {identity.certificate()});
      var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      managers.init(keys, PASSWORD);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(managers.getKeyManagers(), null, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Trusts that authority and no other. */
  public static SSLContext trusting(Identity authority) {
    try {
      KeyStore trusted = empty();
      trusted.setCertificateEntry("authority", authority.certificate());
      var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, managers.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static KeyStore empty() throws GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try {
      store.load(null, null);
    } catch (IOException e) {
      throw new IllegalStateException("cannot create an empty key store", e);
    }
    return store;
  }

  private static Instant year(int year) {
    return Instant.parse(year + "-01-01T00:00:00Z");
  }

  private static synchronized Identity create(
      String name,
      List<String> alternatives,
      @Nullable Identity issuer,
      boolean isAuthority,
      int bits,
      Instant from,
      Instant to) {
    try {
      KeyPair keys = TestRsaKeys.next(bits);
      byte[] subject = name(name);
      byte[] issuedBy =
          issuer == null ? subject : issuer.certificate().getSubjectX500Principal().getEncoded();
      byte[] algorithm = sequence(SHA256_WITH_RSA, tag(0x05));
      byte[] content =
          sequence(
              tag(0xA0, tag(0x02, new byte[] {2})),
              tag(0x02, BigInteger.valueOf(serial++).toByteArray()),
              algorithm,
              issuedBy,
              sequence(time(from), time(to)),
              subject,
              keys.getPublic().getEncoded(),
              tag(0xA3, extensions(alternatives, isAuthority)));
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(issuer == null ? keys.getPrivate() : issuer.keys().getPrivate());
      signature.update(content);
      byte[] der = sequence(content, algorithm, tag(0x03, new byte[] {0}, signature.sign()));
      var certificate =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(der));
      return new Identity(certificate, keys);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static byte[] extensions(List<String> alternatives, boolean isAuthority) {
    byte[] constraints =
        sequence(
            oid(2, 5, 29, 19),
            tag(0x01, new byte[] {(byte) 0xFF}),
            tag(0x04, isAuthority ? sequence(tag(0x01, new byte[] {(byte) 0xFF})) : sequence()));
    if (alternatives.isEmpty()) {
      return sequence(constraints);
    }
    byte[][] names =
        alternatives.stream()
            .map(name -> tag(0x82, name.getBytes(StandardCharsets.US_ASCII)))
            .toArray(byte[][]::new);
    return sequence(constraints, sequence(oid(2, 5, 29, 17), tag(0x04, sequence(names))));
  }

  private static byte[] name(String commonName) {
    byte[] text = tag(0x0C, commonName.getBytes(StandardCharsets.UTF_8));
    return sequence(tag(0x31, sequence(oid(2, 5, 4, 3), text)));
  }

  private static byte[] time(Instant time) {
    return tag(0x18, TIME.format(time).getBytes(StandardCharsets.US_ASCII));
  }

  private static byte[] sequence(byte[]... parts) {
    return tag(0x30, parts);
  }

  private static byte[] oid(int... numbers) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    content.write(numbers[0] * 40 + numbers[1]);
    for (int i = 2; i < numbers.length; i++) {
      for (int shift = 28; shift > 0; shift -= 7) {
        if (numbers[i] >>> shift != 0) {
          content.write(((numbers[i] >>> shift) & 0x7F) | 0x80);
        }
      }
      content.write(numbers[i] & 0x7F);
    }
    return tag(0x06, content.toByteArray());
  }

  private static byte[] tag(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream der = new ByteArrayOutputStream();
    der.write(tag);
    int length = content.size();
    if (length < 0x80) {
      der.write(length);
    } else if (length < 0x100) {
      der.write(0x81);
      der.write(length);
    } else {
      der.write(0x82);
      der.write(length >>> 8);
      der.write(length);
    }
    der.writeBytes(content.toByteArray());
    return der.toByteArray();
  }
}
