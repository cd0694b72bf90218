package dev.highwater.net;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.Key;
import java.security.KeyStoreException;
import java.security.KeyStoreSpi;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Collections;
import java.util.Date;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A read-only trust store of the certificates in a PEM file. Text between them is ignored. */
final class PemBundleKeyStore extends KeyStoreSpi {
  /** The bundles of Linux distributions have about 200 KB. */
  private static final int MAX_BYTES = 16 << 20;

  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*+)-----END CERTIFICATE-----");

  private final Map<String, Certificate> byAlias = new LinkedHashMap<>();

  @Override
  public void engineLoad(@Nullable InputStream file, char @Nullable [] password)
      throws IOException, CertificateException {
    byAlias.clear();
    if (file == null) {
      return;
    }
    var factory = CertificateFactory.getInstance("X.509");
    var blocks =
        CERTIFICATE.matcher(new String(file.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1));
    for (int number = 1; blocks.find(); number++) {
      try {
        byte[] encoded = Base64.getMimeDecoder().decode(blocks.group(1));
        var ca = (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(encoded));
        if (!hasExpired(ca)) {
          byAlias.put("ca-" + number, ca);
        }
      } catch (CertificateException | IllegalArgumentException e) {
        // One certificate that Java cannot parse must not cost the trust in all others.
        warn("Skipped certificate " + number + " of the system's CA file: " + e.getMessage());
      }
    }
    if (byAlias.isEmpty()) {
      warn("The system's CA file, or the one named in its place, holds no valid PEM certificate");
    }
  }

  /**
   * Bundles keep expired CAs, which OpenSSL rejects. Java would trust them, and Tomcat would warn
   * about each at every start of a TLS port.
   */
  private static boolean hasExpired(X509Certificate ca) {
    try {
      ca.checkValidity();
      return false;
    } catch (CertificateException e) {
      // One that is not valid yet stays, because the clock may not be set this early after boot.
      return e instanceof CertificateExpiredException;
    }
  }

  private static void warn(String message) {
    LoggerFactory.getLogger(PemBundleKeyStore.class).warn(message);
  }

  @Override
  public Enumeration<String> engineAliases() {
    return Collections.enumeration(byAlias.keySet());
  }

  @Override
  public int engineSize() {
    return byAlias.size();
  }

  @Override
  public boolean engineContainsAlias(String alias) {
    return byAlias.containsKey(alias);
  }

  @Override
  public boolean engineIsCertificateEntry(String alias) {
    return byAlias.containsKey(alias);
  }

  @Override
  public @Nullable Certificate engineGetCertificate(String alias) {
    return byAlias.get(alias);
  }

  @Override
  public @Nullable String engineGetCertificateAlias(Certificate certificate) {
    return byAlias.keySet().stream()
        .filter(alias -> certificate.equals(byAlias.get(alias)))
        .findFirst()
        .orElse(null);
  }

  @Override
  public boolean engineIsKeyEntry(String alias) {
    return false;
  }

  @Override
  public @Nullable Key engineGetKey(String alias, char[] password) {
    return null;
  }

  @Override
  public Certificate @Nullable [] engineGetCertificateChain(String alias) {
    return null;
  }

  @Override
  public @Nullable Date engineGetCreationDate(String alias) {
    return null;
  }

  @Override
  public void engineSetKeyEntry(String alias, Key key, char[] password, Certificate[] chain)
      throws KeyStoreException {
    throw readOnly();
  }

  @Override
  public void engineSetKeyEntry(String alias, byte[] key, Certificate[] chain)
      throws KeyStoreException {
    throw readOnly();
  }

  @Override
  public void engineSetCertificateEntry(String alias, Certificate certificate)
      throws KeyStoreException {
    throw readOnly();
  }

  @Override
  public void engineDeleteEntry(String alias) throws KeyStoreException {
    throw readOnly();
  }

  @Override
  public void engineStore(OutputStream file, char[] password) throws IOException {
    throw new IOException(readOnly());
  }

  private static KeyStoreException readOnly() {
    return new KeyStoreException("the system's CAs are read-only");
  }
}
