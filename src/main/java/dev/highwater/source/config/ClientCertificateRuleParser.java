package dev.highwater.source.config;

import dev.highwater.source.SourceConfigurationException;
import dev.highwater.source.signature.CertificateSubjectPattern;
import dev.highwater.source.signature.ClientCertificateRule;
import dev.highwater.source.signature.ProviderSignatureSchemes;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates {@code client-certificates} and converts it to rules. */
final class ClientCertificateRuleParser {
  private static final int SHA256_BYTES = 32;
  private static final Pattern HOST =
      Pattern.compile(
          "(?=.{1,253}$)[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*");

  private final String key;

  private ClientCertificateRuleParser(String key) {
    this.key = key;
  }

  /**
   * Returns the rules, of which a request must match one; empty if no certificate is required.
   *
   * @param key the source's full setting name
   * @throws SourceConfigurationException at the first error
   */
  static List<ClientCertificateRule> of(
      String key, ProviderSignatureSchemes signing, SourceProperties properties) {
    List<ClientCertificateProperties> configured = properties.clientCertificates();
    String list = key + ".client-certificates";
    if (configured.isEmpty()) {
      if (signing.type().equals(ProviderSignatureSchemes.MTLS)) {
        throw new SourceConfigurationException(
            list, "is missing: the type mtls needs 1 to 8, as {subject: \"CN=partner\"}");
      }
      return List.of();
    }
    if (signing.type().equals(ProviderSignatureSchemes.NONE)) {
      throw new SourceConfigurationException(
          list, "the type none checks nothing; remove them or use the type mtls");
    }
    if (properties.onFailure().equals("quarantine")) {
      throw new SourceConfigurationException(
          key + ".on-failure",
          "\"quarantine\" cannot be combined with client-certificates: certificates are "
              + "not stored, so the request could not be verified again; use reject or flag");
    }
    List<ClientCertificateRule> rules = new ArrayList<>();
    for (int i = 0; i < configured.size(); i++) {
      rules.add(new ClientCertificateRuleParser(list + "[" + i + "]").rule(configured.get(i)));
    }
    return rules;
  }

  private ClientCertificateRule rule(ClientCertificateProperties of) {
    if (of.equals(new ClientCertificateProperties(null, null, null, null, null))) {
      throw new SourceConfigurationException(
          key, "is empty; set subject, dns-name, uri, sha256 or public-key-sha256");
    }
    return new ClientCertificateRule(
        subject(of.subject()),
        dnsName(of.dnsName()),
        uri(of.uri()),
        digest(".sha256", of.sha256()),
        digest(".public-key-sha256", of.publicKeySha256()));
  }

  private @Nullable CertificateSubjectPattern subject(@Nullable String text) {
    try {
      return text == null ? null : CertificateSubjectPattern.parse(text);
    } catch (IllegalArgumentException e) {
      throw new SourceConfigurationException(key + ".subject", String.valueOf(e.getMessage()), e);
    }
  }

  private @Nullable String dnsName(@Nullable String text) {
    if (text != null && !HOST.matcher(text.toLowerCase(Locale.ROOT)).matches()) {
      throw new SourceConfigurationException(
          key + ".dns-name", "is not the full name of a host; wildcards are not expanded");
    }
    return text;
  }

  private @Nullable String uri(@Nullable String text) {
    try {
      if (text == null || new URI(text).isAbsolute()) {
        return text;
      }
    } catch (URISyntaxException e) {
      throw new SourceConfigurationException(key + ".uri", notAUri(), e);
    }
    throw new SourceConfigurationException(key + ".uri", notAUri());
  }

  private static String notAUri() {
    return "is not a full URI such as spiffe://acme.example/partner";
  }

  private @Nullable String digest(String name, @Nullable String text) {
    if (text == null) {
      return null;
    }
    try {
      byte[] bytes = HexFormat.of().parseHex(text.replace(":", ""));
      if (bytes.length == SHA256_BYTES) {
        return HexFormat.of().formatHex(bytes);
      }
    } catch (IllegalArgumentException e) {
      throw new SourceConfigurationException(key + name, notADigest(), e);
    }
    throw new SourceConfigurationException(key + name, notADigest());
  }

  private static String notADigest() {
    return "is not a SHA-256: 64 hex digits, with or without colons";
  }
}
