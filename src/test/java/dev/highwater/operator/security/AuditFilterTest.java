package dev.highwater.operator.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.hook.Tenants;
import dev.highwater.operator.audit.AuditEntry;
import dev.highwater.operator.http.ApiRoute;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.core.context.SecurityContextHolder;

/** Which calls are audited, and what happens when auditing fails. */
@Tag("fast")
class AuditFilterTest {
  private static final String BODY = "/api/v1/hooks/1/body";
  private static final String CHANGE = "/api/v1/hooks/1/redeliver";

  private final List<AuditEntry> entries = new ArrayList<>();
  private final MockHttpServletResponse response = new MockHttpServletResponse();
  private boolean storeWritable = true;

  private final AuditFilter filter =
      new AuditFilter(
          new AccessRules(new PathMappedEndpoints("/actuator", List.of()), ApiRoute.all()),
          entry -> {
            assertThat(response.isCommitted()).as("response committed").isFalse();
            entries.add(entry);
            return storeWritable;
          });

  @BeforeEach
  void authenticate() {
    SecurityContextHolder.getContext()
        .setAuthentication(new AuthenticatedCaller("alice", Role.OPERATOR).authentication());
  }

  @AfterEach
  void clearAuthentication() {
    SecurityContextHolder.clearContext();
  }

  @Test
  void sendsABodyOnlyAfterItIsAudited() throws Exception {
    call("GET", BODY, 200);

    assertThat(response.getContentAsString()).isEqualTo("the response");
    assertThat(entries)
        .containsExactly(new AuditEntry("alice", "operator", "127.0.0.1", "GET", BODY, 200));
  }

  @Test
  void withholdsABodyWhenAuditingFails() throws Exception {
    storeWritable = false;

    call("GET", BODY, 200);

    assertThat(response.getStatus()).isEqualTo(503);
    assertThat(response.getHeader("Retry-After")).isEqualTo("1");
    assertThat(response.getHeader("X-Of-The-Answer")).isNull();
    assertThat(response.getContentAsString())
        .contains("\"code\":\"store_unavailable\"")
        .doesNotContain("the response");
  }

  @Test
  void doesNotStartADownloadWhenAuditingFails() throws Exception {
    storeWritable = false;
    var request = new MockHttpServletRequest("GET", "/api/v1/hooks/export");
    filter.doFilter(
        request, response, (_, _) -> assertThat(AuditedDownload.of(request).start(-1)).isNull());
    assertThat(response.getStatus()).isEqualTo(503);
    assertThat(entries).hasSize(1);
  }

  @Test
  void keepsTheResponseToAChangeWhenAuditingFails() throws Exception {
    storeWritable = false;

    call("POST", CHANGE, 202);

    assertThat(response.getStatus()).isEqualTo(202);
    assertThat(response.getContentAsString()).isEqualTo("the response");
  }

  @Test
  void auditsAChangeThatThrows() {
    assertThatThrownBy(() -> call("POST", CHANGE, -1)).hasMessageContaining("it broke");

    assertThat(entries).extracting(AuditEntry::status).containsExactly(500);
  }

  @Test
  void recordsTheQueryOnlyForSuccessfulCalls() throws Exception {
    call("DELETE", "/api/v1/dead-letters?source=shop", 200);
    call("DELETE", "/api/v1/dead-letters?access_token=canary", 400);

    assertThat(entries)
        .extracting(AuditEntry::path)
        .containsExactly("/api/v1/dead-letters?source=shop", "/api/v1/dead-letters");
  }

  @Test
  void skipsOrdinaryReadsAndUnauthenticatedCalls() throws Exception {
    call("GET", "/api/v1/hooks", 200);
    SecurityContextHolder.clearContext();
    call("POST", CHANGE, 401);

    assertThat(entries).isEmpty();
  }

  @Test
  void recordsTheLastForwardedAddress() throws Exception {
    call(
        "POST",
        CHANGE,
        202,
        "X-Forwarded-For",
        "first line",
        "X-Forwarded-For",
        "forged, 203.0.113.9");

    assertThat(entries)
        .extracting(AuditEntry::address)
        .containsExactly("203.0.113.9 through 127.0.0.1");
  }

  @Test
  void anEntryCarriesTheOidcSubject() throws Exception {
    SecurityContextHolder.getContext()
        .setAuthentication(
            new AuthenticatedCaller("alice", Role.OPERATOR, "4711", Tenants.ALL).authentication());

    call("POST", CHANGE, 202);

    assertThat(entries).extracting(AuditEntry::subject).containsExactly("4711");
  }

  private void call(String method, String target, int status, String... header) throws Exception {
    response.setCommitted(false);
    response.reset();
    int mark = target.indexOf('?');
    var request = new MockHttpServletRequest(method, mark < 0 ? target : target.substring(0, mark));
    request.setQueryString(mark < 0 ? null : target.substring(mark + 1));
    for (int i = 0; i < header.length; i += 2) {
      request.addHeader(header[i], header[i + 1]);
    }
    var chain =
        new MockFilterChain(
            new HttpServlet() {
              private static final long serialVersionUID = 1L;

              @Override
              protected void service(
                  HttpServletRequest servletRequest, HttpServletResponse servletResponse)
                  throws IOException {
                if (status < 0) {
                  throw new IllegalStateException("it broke");
                }
                servletResponse.setStatus(status);
                servletResponse.setHeader("X-Of-The-Answer", "1");
                servletResponse.getOutputStream().print("the response");
                servletResponse.flushBuffer();
              }
            });
    filter.doFilter(request, response, chain);
    if (!response.isCommitted()) {
      response.flushBuffer();
    }
  }
}
