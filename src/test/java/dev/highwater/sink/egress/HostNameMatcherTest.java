package dev.highwater.sink.egress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("fast")
class HostNameMatcherTest {
  private final HostNameMatcher names =
      new HostNameMatcher(
          List.of("Orders.example", "*.svc.cluster.local", "localhost", "a_b.test."));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "orders.example",
        "ORDERS.EXAMPLE.",
        "a.svc.cluster.local",
        "a.b.svc.cluster.local",
        "localhost",
        "a_b.test"
      })
  void matches(String host) {
    assertThat(names.contains(host)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ".",
        "example",
        "x.orders.example",
        "orders.example.evil.test",
        "evilorders.example",
        "svc.cluster.local",
        ".svc.cluster.local",
        "evilsvc.cluster.local",
        "a.svc.cluster.local.evil.test",
        "127.0.0.1",
        "[::1]"
      })
  void doesNotMatch(String host) {
    assertThat(names.contains(host)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "*",
        "*.",
        "*.*.test",
        "a.*.test",
        "a*.test",
        "-a.test",
        "a..test",
        "a b.test",
        "https://a.test",
        "a.test/24",
        "10.0.0.1",
        "*.0.0.1",
        "2130706433",
        "0x7f000001"
      })
  void rejectsInvalidPattern(String name) {
    assertThatThrownBy(() -> new HostNameMatcher(List.of(name)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("is not a host name such as orders.example or *.example");
  }

  @Test
  void emptyListMatchesNothing() {
    assertThat(new HostNameMatcher(List.of()).contains("a.test")).isFalse();
  }
}
