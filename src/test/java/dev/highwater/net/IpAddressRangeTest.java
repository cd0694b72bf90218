package dev.highwater.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("fast")
class IpAddressRangeTest {
  @ParameterizedTest
  @CsvSource({
    "10.0.0.0/8, 10.255.1.2, true",
    "10.0.0.0/8, 11.0.0.0, false",
    "192.0.2.128/25, 192.0.2.127, false",
    "192.0.2.128/25, 192.0.2.128, true",
    "203.0.113.7, 203.0.113.7, true",
    "203.0.113.7, 203.0.113.6, false",
    "203.0.113.7/32, 203.0.113.7, true",
    "0.0.0.0/0, 198.51.100.1, true",
    "0.0.0.0/0, 2001:db8::1, false",
    "::/0, 198.51.100.1, false",
    "2001:db8::/33, 2001:db8:7fff::1, true",
    "2001:db8::/33, 2001:db8:8000::1, false",
    "::1, 0:0:0:0:0:0:0:1, true",
    "10.0.0.0/8, ::ffff:10.1.2.3, true",
    "::ffff:10.0.0.0, 10.0.0.0, true"
  })
  void containsAddressesWithItsPrefix(String range, String address, boolean has) {
    assertThat(IpAddressRange.parse(range).contains(InetAddress.ofLiteral(address))).isEqualTo(has);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "/",
        "/8",
        "10.0.0.0/",
        "10.0.0.0/33",
        "10.0.0.0/-1",
        "10.0.0.0/8x",
        "10.0.0.0/0008",
        "10.0.0/8",
        "10",
        "010.0.0.1",
        "256.0.0.1",
        "1.2.3.4.5",
        "localhost",
        "hooks.example.com",
        "::1/129",
        "fe80::1%eth0",
        "[::1]",
        "1::2::3",
        ":::",
        " 10.0.0.0/8",
        "10.0.0.0/8 ",
        "::ffff:10.0.0.0/104"
      })
  void rejectsAndQuotesAnInvalidRange(String text) {
    assertThatThrownBy(() -> IpAddressRange.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("is not a range of addresses");
  }

  @Test
  void rejectsARangeWithHostBits() {
    assertThatThrownBy(() -> IpAddressRange.parse("10.1.0.0/8"))
        .hasMessageContaining("has host bits set");
  }

  @Test
  void parsesAddressesWithoutDns() {
    assertThat(IpAddressRange.address("localhost")).isNull();
    assertThat(IpAddressRange.address("1:2:3:4:5:6:7:8")).isNotNull();
    assertThat(IpAddressRange.address("1".repeat(100_000))).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.0/8", "203.0.113.7", "2001:db8:0:0:0:0:0:0/32"})
  void printsInCidrNotation(String text) {
    assertThat(IpAddressRange.parse(text)).hasToString(text);
  }
}
