package dev.highwater.source.signature;

import static java.util.Map.entry;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.naming.InvalidNameException;
import javax.naming.NamingException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Matches a certificate's subject against a distinguished name in which {@code *} is any whole
 * value.
 *
 * <p>All parts are compared exactly and in order. This is stricter than X.500, which folds case and
 * spaces. The ASN.1 string type of a value is ignored, unless the pattern gives it in DER.
 */
public final class CertificateSubjectPattern {
  private static final String ANY = "*";

  /** The short names that OpenSSL prints and Java lacks. */
  private static final Map<String, String> OPENSSL_NAMES =
      Map.ofEntries(
          entry("SN", "2.5.4.4"),
          entry("TITLE", "2.5.4.12"),
          entry("DESCRIPTION", "2.5.4.13"),
          entry("BUSINESSCATEGORY", "2.5.4.15"),
          entry("POSTALADDRESS", "2.5.4.16"),
          entry("POSTALCODE", "2.5.4.17"),
          entry("POSTOFFICEBOX", "2.5.4.18"),
          entry("TELEPHONENUMBER", "2.5.4.20"),
          entry("NAME", "2.5.4.41"),
          entry("GN", "2.5.4.42"),
          entry("GENERATIONQUALIFIER", "2.5.4.44"),
          entry("PSEUDONYM", "2.5.4.65"),
          entry("ROLE", "2.5.4.72"),
          entry("ORGANIZATIONIDENTIFIER", "2.5.4.97"),
          entry("MAIL", "0.9.2342.19200300.100.1.3"),
          entry("UNSTRUCTUREDNAME", "1.2.840.113549.1.9.2"),
          entry("UNSTRUCTUREDADDRESS", "1.2.840.113549.1.9.8"),
          entry("JURISDICTIONL", "1.3.6.1.4.1.311.60.2.1.1"),
          entry("JURISDICTIONST", "1.3.6.1.4.1.311.60.2.1.2"),
          entry("JURISDICTIONC", "1.3.6.1.4.1.311.60.2.1.3"));

  private static final Pattern OID_IN_DER = Pattern.compile("(?:^|[,+])([0-9.]++)=#");

  /** An attribute that a pattern names by its OID, and the first character of its value. */
  private static final Pattern WRITTEN_OID =
      Pattern.compile("(?i)(?:^|[,+;])\\s*+(?:OID\\.)?([0-9.]++)\\s*+=\\s*+(.)");

  private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(?:\\p{XDigit}{2}|.)");

  /** An escape, the start of a value, a quoted value, or spaces before an escaped byte. */
  private static final Pattern SPACES_BEFORE_BYTE =
      Pattern.compile("(?s)\\\\.|= *+(?:\"(?:[^\"\\\\]|\\\\.)*+\")?|( ++)(?=\\\\\\p{XDigit}{2})");

  /** These are compared as text however the pattern writes them. */
  private static final Set<String> ALWAYS_TEXT =
      Set.of("1.2.840.113549.1.9.1", "2.5.4.4", "2.5.4.5", "2.5.4.12", "2.5.4.42", "2.5.4.46");

  private static final String NOT_A_NAME =
      "is not a name such as CN=partner,O=Acme,C=SE; write a rare attribute by its OID";

  /** The value is a string, or raw bytes for other types. */
  private record Attribute(String type, Object value) {}

  /** In certificate order; a multi-valued part has several attributes. */
  private final List<Set<Attribute>> parts;

  /** The OIDs whose values the pattern gives in DER, and which are compared that way. */
  private final Set<String> inDer;

  private CertificateSubjectPattern(List<Set<Attribute>> parts, Set<String> inDer) {
    this.inDer = inDer;
    this.parts = parts;
  }

  /**
   * Parses RFC 2253 text such as {@code CN=*,O=Acme,C=SE}.
   *
   * @throws IllegalArgumentException if it is invalid or has only wildcards
   */
  public static CertificateSubjectPattern parse(String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException("is empty");
    }
    if (ESCAPE
        .matcher(text)
        .results()
        .anyMatch(escape -> escape.group().matches("(?i).(\\*|2A)"))) {
      throw new IllegalArgumentException("cannot match a literal asterisk; use sha256");
    }
    Set<String> inDer =
        WRITTEN_OID
            .matcher(text)
            .results()
            .filter(oid -> oid.group(2).equals("#") && !ALWAYS_TEXT.contains(oid.group(1)))
            .map(oid -> oid.group(1))
            .collect(Collectors.toSet());
    List<Set<Attribute>> parts;
    try {
      parts = partsOf(new X500Principal(withSpacesEscaped(text), OPENSSL_NAMES), inDer);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(NOT_A_NAME, e);
    }
    if (parts == null) {
      throw new IllegalArgumentException(NOT_A_NAME);
    }
    boolean hasLiteral = false;
    for (Set<Attribute> part : parts) {
      for (Attribute attribute : part) {
        if (attribute.value().equals("")) {
          throw new IllegalArgumentException("has a part without a value");
        }
        boolean any = attribute.value().equals(ANY);
        hasLiteral |= !any;
        if ((any && part.size() > 1)
            || (!any && attribute.value() instanceof String value && value.contains(ANY))) {
          throw new IllegalArgumentException("has a partial wildcard; * must be a whole value");
        }
      }
    }
    if (!hasLiteral) {
      throw new IllegalArgumentException("accepts any name of that form; give at least one value");
    }
    return new CertificateSubjectPattern(parts, inDer);
  }

  /** Java drops them if the value ends in such bytes, as OpenSSL prints a non-ASCII word. */
  private static String withSpacesEscaped(String text) {
    return SPACES_BEFORE_BYTE
        .matcher(text)
        .replaceAll(
            found -> found.group(1) == null ? "$0" : "\\\\20".repeat(found.group(1).length()));
  }

  /** Never throws. */
  public boolean matches(X500Principal subject) {
    List<Set<Attribute>> others = partsOf(subject, inDer);
    if (others == null || others.size() != parts.size()) {
      return false;
    }
    for (int i = 0; i < parts.size(); i++) {
      if (!matches(parts.get(i), others.get(i))) {
        return false;
      }
    }
    return true;
  }

  private static boolean matches(Set<Attribute> wanted, Set<Attribute> given) {
    if (wanted.size() != given.size()) {
      return false;
    }
    Attribute first = wanted.iterator().next();
    return first.value().equals(ANY)
        ? first.type().equals(given.iterator().next().type())
        : wanted.equals(given);
  }

  /** An attribute without a keyword would be written, and so compared, in its DER encoding. */
  private static String textOf(X500Principal name, Set<String> inDer) {
    Map<String, String> keywords = new HashMap<>();
    OID_IN_DER
        .matcher(name.getName())
        .results()
        .forEach(oid -> keywords.put(oid.group(1), "X" + oid.group(1).replace('.', 'X')));
    keywords.keySet().removeAll(inDer);
    return name.getName(X500Principal.RFC2253, keywords);
  }

  /** Returns null for an empty or unparsable name. */
  private static @Nullable List<Set<Attribute>> partsOf(X500Principal name, Set<String> inDer) {
    try {
      List<Set<Attribute>> parts = new ArrayList<>();
      for (Rdn rdn : new LdapName(textOf(name, inDer)).getRdns()) {
        Set<Attribute> part = new HashSet<>();
        for (var attribute : Collections.list(rdn.toAttributes().getAll())) {
          for (Object value : Collections.list(attribute.getAll())) {
            part.add(
                new Attribute(
                    attribute.getID().toUpperCase(Locale.ROOT),
                    value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value));
          }
        }
        parts.add(part);
      }
      return parts.isEmpty() ? null : parts;
    } catch (InvalidNameException e) {
      return null;
    } catch (NamingException e) {
      throw new IllegalStateException("cannot read the attributes of a certificate subject", e);
    } catch (IllegalArgumentException e) {
      return null; // LdapName throws this for invalid escapes.
    }
  }
}
