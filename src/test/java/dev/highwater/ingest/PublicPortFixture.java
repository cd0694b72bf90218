package dev.highwater.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.hook.ClusterClock;
import dev.highwater.ingest.tomcat.PublicPortCustomizer;
import dev.highwater.queue.QueueProperties;
import dev.highwater.source.LiveMemberCount;
import dev.highwater.source.TenantLimitResolver;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.catalina.core.StandardWrapper;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Runs the ingest module in a real Tomcat, with fakes for its dependencies. */
@SpringBootTest(
    classes = PublicPortFixture.Application.class,
    webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
    properties = {
      "management.server.port=0",
      "management.endpoint.health.probes.add-additional-paths=true",
      // The health groups name indicators of modules that are not loaded.
      "management.endpoint.health.validate-group-membership=false"
    })
public abstract class PublicPortFixture {
  static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

  @LocalServerPort public int port;
  @Autowired public PublicPortCustomizer publicPort;
  @Autowired public FakeQueue queue;
  @Autowired public FakeObserver observer;

  /** Ignores how busy the machine is. */
  static final class FakeStalls extends StallMeter {
    volatile long nanosPerCall;
    private final AtomicLong total = new AtomicLong();

    @Override
    long stalledNanos() {
      return total.addAndGet(nanosPerCall);
    }
  }

  @EnableAutoConfiguration
  @EnableConfigurationProperties(QueueProperties.class)
  @Import(IngestConfiguration.class)
  static class Application {
    @Bean
    FakeSources sources() {
      return new FakeSources();
    }

    @Bean
    FakeCatchUrls catchUrls() {
      return new FakeCatchUrls();
    }

    @Bean
    FakeClaims claims() {
      return new FakeClaims();
    }

    /** Uses a short download timeout. */
    @Bean
    ClaimDownloadHandler downloads(FakeClaims claims, FakeObserver observer) {
      return new ClaimDownloadHandler(claims, observer, Duration.ofSeconds(2));
    }

    @Bean
    FakeQueue queue() {
      return new FakeQueue();
    }

    @Bean
    FakeObserver observer() {
      return new FakeObserver();
    }

    @Bean
    FakeStalls stalls() {
      return new FakeStalls();
    }

    /** Uses a frozen clock. */
    @Bean
    RateLimiter limiter() {
      return new RateLimiter(() -> 0, TenantLimitResolver.CONFIGURED, LiveMemberCount.ONE);
    }

    @Bean
    InstantSource clock() {
      return InstantSource.fixed(NOW);
    }

    @Bean
    ClusterClock clusterClock(InstantSource clock) {
      return () -> clock;
    }

    @Bean
    LiveMemberCount members() {
      return LiveMemberCount.ONE;
    }
  }

  @BeforeEach
  void resetFakes(@Autowired ServletWebServerApplicationContext context) {
    // A request is observed after its response, so the previous test's last one may still run.
    var server = (TomcatWebServer) Objects.requireNonNull(context.getWebServer());
    var servlet =
        (StandardWrapper)
            server.getTomcat().getHost().findChildren()[0].findChild("dispatcherServlet");
    eventually(() -> assertThat(servlet.getCountAllocated()).isZero());
    queue.reset();
    observer.seen.clear();
  }

  @AfterEach
  void everyPermitIsClosedOnce() {
    eventually(() -> assertThat(queue.openPermits).hasValue(0));
    assertThat(queue.openBytes).hasValue(0);
    assertThat(queue.closedTwice).hasValue(0);
  }

  /** Retries an assertion, since the response is sent before the request is cleaned up. */
  public static void eventually(ThrowingRunnable assertion) {
    await().pollDelay(Duration.ZERO).untilAsserted(assertion);
  }

  /** Checks the order too, which is defined only within one connection. */
  public void assertObserved(String... lines) {
    eventually(() -> assertThat(observer.seen).containsExactly(lines));
  }

  public RawHttpClient connect() throws IOException {
    return new RawHttpClient(port);
  }

  public static void assertProblem(RawHttpClient.Response response, int status, String code) {
    assertThat(response.text()).contains("\"code\":\"" + code + "\"", "\"status\":" + status);
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.header("content-type")).isEqualTo("application/problem+json");
    assertThat(response.text())
        .startsWith("{\"type\":\"urn:highwater:problem:" + code + "\",\"title\":\"")
        .contains("\"detail\":\"")
        .endsWith("}")
        .doesNotContainIgnoringCase("tomcat", "<html", "exception", "\tat ");
    assertThat(response.header("server")).isNull();
  }
}
