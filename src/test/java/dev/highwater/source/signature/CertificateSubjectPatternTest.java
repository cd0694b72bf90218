package dev.highwater.source.signature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("fast")
class CertificateSubjectPatternTest {
  private static final byte UTF8 = 0x0C;
  private static final byte PRINTABLE = 0x13;

  private static boolean matches(String pattern, String subject) {
    return CertificateSubjectPattern.parse(pattern).matches(new X500Principal(subject));
  }

  @Test
  void matchesTheSameName() {
    assertThat(matches("CN=partner,O=Acme,C=SE", "CN=partner,O=Acme,C=SE")).isTrue();
    assertThat(matches("cn=partner, o=Acme, c=SE", "CN=partner,O=Acme,C=SE")).isTrue();
    assertThat(matches("CN=\"Acme, Inc.\"", "CN=Acme\\, Inc.")).isTrue();
    assertThat(matches("EMAILADDRESS=a@b.example,CN=x", "EMAILADDRESS=a@b.example,CN=x")).isTrue();
    assertThat(matches("1.2.3.4=#0C0161,CN=x", "1.2.3.4=#0C0161,CN=x")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CN=partner.evil,O=Acme",
        "CN=partne,O=Acme",
        "CN=Partner,O=Acme",
        "CN=partner ,O=Acme\\ ",
        "CN=\\ partner,O=Acme",
        "CN=p\\C3\\A0rtner,O=Acme",
        "CN=partner,O=Acme,C=SE",
        "CN=partner",
        "O=Acme",
        "O=Acme,CN=partner",
        "CN=evil,CN=partner,O=Acme",
        "CN=partner,CN=partner,O=Acme",
        "OU=partner,O=Acme",
        "CN=partner+OU=x,O=Acme",
        "CN=partner+O=Acme",
        "CN=partner\\,O\\=Acme",
        "CN=\"partner,O=Acme\",O=Acme",
        "CN=\uFF50artner,O=Acme",
        "CN=partner\\00,O=Acme",
        "CN=partner\\00.evil,O=Acme",
        ""
      })
  void rejectsSimilarNames(String subject) {
    assertThat(matches("CN=partner,O=Acme", subject)).isFalse();
  }

  @Test
  void takesOpenSslsNamesAndOidsWithValuesAsText() {
    String subject = "CN=partner,2.5.4.17=#0c053131313232,1.3.6.1.4.1.311.60.2.1.3=#13025345";
    assertThat(matches("CN=partner,postalCode=11122,jurisdictionC=SE", subject)).isTrue();
    assertThat(matches("CN=partner,2.5.4.17=11122,jurisdictionC=*", subject)).isTrue();
    assertThat(matches("CN=partner,postalCode=11123,jurisdictionC=SE", subject)).isFalse();
    assertThat(matches("CN=partner,postOfficeBox=11122,jurisdictionC=SE", subject)).isFalse();
  }

  @Test
  void takesEscapesAsOpenSslPrintsThem() {
    assertThat(matches("CN=p,O=Bank \\C3\\85", "CN=p,O=Bank Å")).isTrue();
    assertThat(matches("CN=p,O=Bank \\C3\\85", "CN=p,O=BankÅ")).isFalse();
    assertThat(matches("O=\\D0\\A2  \\D0\\91,C=UA", "O=Т  Б,C=UA")).isTrue();
    assertThat(matches("CN=p, O= \\C3\\85", "CN=p,O=Å")).isTrue();
    assertThat(matches("CN=CORP\\\\2Admin", "CN=CORP\\\\2Admin")).isTrue();
  }

  @Test
  void aValueInDerIsComparedAsItIs() {
    assertThat(matches("CN=p,1.2.3.4=#0c012a", "CN=p,1.2.3.4=#0c0178")).isFalse();
    assertThat(matches("CN=p,1.2.3.4=#0c01ff", "CN=p,1.2.3.4=#0c01fe")).isFalse();
    assertThat(matches("CN=p,1.2.3.4=#0c022a61", "CN=p,1.2.3.4=#0c022a61")).isTrue();
  }

  @Test
  void attributesOfOnePartHaveNoOrder() {
    assertThat(matches("CN=partner+OU=x,O=Acme", "OU=x+CN=partner,O=Acme")).isTrue();
    assertThat(matches("CN=partner+OU=x,O=Acme", "CN=partner,OU=x,O=Acme")).isFalse();
    assertThat(matches("CN=a+CN=b,O=Acme", "CN=a,O=Acme")).isFalse();
  }

  @Test
  void aWildcardMatchesExactlyOneValue() {
    assertThat(matches("CN=*,O=Acme", "CN=partner,O=Acme")).isTrue();
    assertThat(matches("CN=*,O=Acme", "CN=partner\\,O\\=Evil,O=Acme")).isTrue();
    assertThat(matches("CN=*,O=Acme", "O=Acme")).isFalse();
    assertThat(matches("CN=*,O=Acme", "CN=a,OU=b,O=Acme")).isFalse();
    assertThat(matches("CN=*,O=Acme", "CN=a+OU=b,O=Acme")).isFalse();
    assertThat(matches("CN=*,O=Acme", "OU=a,O=Acme")).isFalse();
    assertThat(matches("CN=*,O=Acme", "CN=partner,O=Evil")).isFalse();
  }

  @Test
  void ignoresTheAsn1StringType() {
    CertificateSubjectPattern pattern = CertificateSubjectPattern.parse("CN=partner");
    assertThat(pattern.matches(cn(UTF8, "partner"))).isTrue();
    assertThat(pattern.matches(cn(PRINTABLE, "partner"))).isTrue();
    assertThat(pattern.matches(cn(UTF8, "partner\0"))).isFalse();
    assertThat(pattern.matches(cn(UTF8, "partner\0.evil"))).isFalse();
    assertThat(pattern.matches(cn(UTF8, "partner\n"))).isFalse();
    assertThat(pattern.matches(cn(UTF8, "partner,O=Acme"))).isFalse();
    assertThat(pattern.matches(cn(UTF8, "\\partner"))).isFalse();
  }

  /** Builds a name from DER, which can hold any text. */
  private static X500Principal cn(byte tag, String text) {
    byte[] value = text.getBytes(StandardCharsets.UTF_8);
    byte[] attribute = der(0x30, new byte[] {0x06, 0x03, 0x55, 0x04, 0x03}, der(tag, value));
    return new X500Principal(der(0x30, der(0x31, attribute)));
  }

  private static byte[] der(int tag, byte[]... parts) {
    var content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    var whole = new ByteArrayOutputStream();
    whole.write(tag);
    whole.write(content.size());
    whole.writeBytes(content.toByteArray());
    return whole.toByteArray();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "partner",
        "CN=",
        "CN=*",
        "CN=*,O=*",
        "CN=*.acme",
        "CN=part*",
        "CN=\\*,O=Acme",
        "CN=\\2a,O=Acme",
        "CN=*+OU=x,O=Acme",
        "CN=a,,O=b",
        "X=y",
        "/C=SE/CN=partner"
      })
  void rejectsInvalidAndAllWildcardPatterns(String pattern) {
    assertThatThrownBy(() -> CertificateSubjectPattern.parse(pattern))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
