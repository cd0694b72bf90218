package dev.highwater.operator.security;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.core.context.SecurityContextHolder;

/** Access to the metrics while no credentials are configured. */
@Tag("fast")
class LoopbackMetricsFilterTest {
  private final LoopbackMetricsFilter filter =
      new LoopbackMetricsFilter(call -> call.getRequestURI().equals("/actuator/prometheus"));
  private final MockHttpServletRequest request =
      new MockHttpServletRequest("GET", "/actuator/prometheus");
  private final MockHttpServletResponse response = new MockHttpServletResponse();

  LoopbackMetricsFilterTest() {
    LoopbackDetectionValve.remember(request, true);
    request.setRemoteAddr("127.0.0.1");
    request.addHeader("Host", "localhost:8081");
  }

  @AfterEach
  void clearAuthentication() {
    SecurityContextHolder.clearContext();
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.8.9.10", "::1", "0:0:0:0:0:0:0:1", "::ffff:127.0.0.1"})
  void allowsALoopbackCaller(String address) throws Exception {
    request.setRemoteAddr(address);

    assertAllowed();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.7",
        "::ffff:10.0.0.7",
        "169.254.1.1",
        "fe80::1",
        "2001:db8::1",
        "",
        "here"
      })
  void rejectsARemoteCallerRegardlessOfHost(String address) throws Exception {
    request.setRemoteAddr(address);

    assertAnonymous();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Forwarded",
        "X-Forwarded-For",
        "x-forwarded-proto",
        "X-Forwarded-Host",
        "X-Real-IP",
        "Via"
      })
  void proxiedRequestIsNotLocal(String header) {
    assertThat(LoopbackDetectionValve.isDirect("127.0.0.1", headers("Host", header))).isFalse();
    assertThat(LoopbackDetectionValve.isDirect("127.0.0.1", headers("Host"))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.7", "::ffff:10.0.0.7", "2001:db8::1", "", "localhost"})
  void remotePeerIsNotLocal(String peer) {
    assertThat(LoopbackDetectionValve.isDirect(peer, headers("Host"))).isFalse();
  }

  @Test
  void rejectsAnAddressRewrittenToLoopback() throws Exception {
    LoopbackDetectionValve.remember(request, false);

    assertAnonymous();
  }

  @Test
  void rejectsARequestThatBypassedTheValve() throws Exception {
    request.clearAttributes();

    assertAnonymous();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost",
        "LOCALHOST:9",
        "127.0.0.1",
        "127.0.0.1:8081",
        "127.1.2.3",
        "[::1]:8081"
      })
  void allowsALoopbackHost(String host) throws Exception {
    request.removeHeader("Host");
    request.addHeader("Host", host);

    assertAllowed();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "evil.example:8081",
        "localhost.evil.example",
        "127.0.0.1.evil.example",
        "evil.example@localhost",
        "localhost:8081@evil.example",
        "localhost:x",
        "localhost.",
        "10.0.0.7:8081",
        "[::ffff:10.0.0.7]",
        "0.0.0.0:8081",
        " localhost",
        ""
      })
  void rejectsOtherHosts(String host) throws Exception {
    request.removeHeader("Host");
    request.addHeader("Host", host);

    assertAnonymous();
  }

  @Test
  void aRequestWithoutHostIsRefused() throws Exception {
    request.removeHeader("Host");

    assertAnonymous();
  }

  @Test
  void allowsNoOtherRoute() throws Exception {
    request.setRequestURI("/api/v1/me");

    assertAnonymous();
  }

  private static Enumeration<String> headers(String... names) {
    return Collections.enumeration(List.of(names));
  }

  private void assertAllowed() throws ServletException, IOException {
    assertThat(runFilter().getRequest()).as("request passed down the chain").isSameAs(request);
    assertThat(AuthenticatedCaller.current())
        .isEqualTo(new AuthenticatedCaller("local", Role.METRICS));
    assertThat(response.getStatus()).isEqualTo(200);
  }

  private void assertAnonymous() throws ServletException, IOException {
    assertThat(runFilter().getRequest()).as("request passed down the chain").isSameAs(request);
    assertThat(AuthenticatedCaller.find()).isNull();
  }

  private MockFilterChain runFilter() throws ServletException, IOException {
    var chain = new MockFilterChain();
    filter.doFilter(request, response, chain);
    return chain;
  }
}
