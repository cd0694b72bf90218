package dev.highwater.cli;

import dev.highwater.net.OutboundProxy;
import dev.highwater.net.ProxyRouter;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Calls one pull sink on the public port. For any number of threads. */
final class PullClient implements AutoCloseable {
  /** Shorter than the default timeouts of common proxies, of which Envoy's is 15 s. */
  private static final Duration WAIT = Duration.ofSeconds(10);

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Set<Integer> PERMANENT_STATUSES = Set.of(400, 401, 403, 404, 405);

  private final URI sink;
  private final String token;
  private final CloseableHttpClient client;
  private volatile @Nullable HttpPost waiting;
  private volatile @Nullable HttpPost ended;
  private volatile boolean hasStoppedPulling;

  PullClient(URI sink, String token, OutboundProxy proxy, int connections) {
    this.sink = sink;
    this.token = token;
    var router = ProxyRouter.unrestricted(proxy);
    client =
        HttpClients.custom()
            .setRoutePlanner(router)
            .setConnectionManager(
                PoolingHttpClientConnectionManagerBuilder.create()
                    .useSystemProperties()
                    .setDnsResolver(router)
                    .setMaxConnTotal(connections)
                    .setMaxConnPerRoute(connections)
                    .setDefaultConnectionConfig(
                        ConnectionConfig.custom()
                            .setConnectTimeout(Timeout.of(TIMEOUT))
                            .setSocketTimeout(Timeout.of(TIMEOUT))
                            .setValidateAfterInactivity(TimeValue.ofSeconds(1))
                            .build())
                    .build())
            .disableAutomaticRetries()
            .disableRedirectHandling()
            .disableCookieManagement()
            .build();
  }

  /** Returns up to {@code max} items, or none if there are none or pulling has been stopped. */
  JsonNode pull(int max, Duration lease, boolean waits) {
    Duration wait = waits ? WAIT : Duration.ZERO;
    var request = request("", Map.of("max", max, "wait", text(wait), "lease", text(lease)), wait);
    waiting = request;
    if (hasStoppedPulling) {
      return MissingNode.getInstance();
    }
    try {
      return send(request, "items", leases -> extend(leases, lease)).path("items");
    } catch (ApiClientException | IllegalStateException e) {
      // A call that is cancelled before it has its connection can fail with either.
      if (hasStoppedPulling || request.equals(ended)) {
        return MissingNode.getInstance();
      }
      throw e;
    }
  }

  private void extend(JsonNode leases, Duration lease) {
    try {
      var _ = settle("extend", Map.of("leases", leases, "lease", text(lease)));
    } catch (ApiClientException _) {
      // The next try may still be in time. If not, the acknowledgements are reported as stale.
    }
  }

  /** Leases can still be settled. */
  void stopPulling() {
    hasStoppedPulling = true;
    endWait();
  }

  /** Ends the call that waits for hooks. */
  void endWait() {
    HttpPost request = waiting;
    ended = request;
    if (request != null) {
      request.cancel();
    }
  }

  /**
   * Sends {@code ack}, {@code nack} or {@code extend}.
   *
   * @return false if a lease is stale
   */
  boolean settle(String action, Map<String, Object> body) {
    return send(request("/" + action, body, Duration.ZERO), "stale", _ -> {})
        .path("stale")
        .isEmpty();
  }

  /** Fails if the node refuses the token or the address, but not if it is down. Changes nothing. */
  void checkAccess() {
    try {
      var _ = settle("ack", Map.of("leases", List.of()));
    } catch (ApiClientException e) {
      if (isPermanent(e)) {
        throw e;
      }
    }
  }

  /** Whether the node has refused a call that it would refuse again. */
  static boolean isPermanent(ApiClientException failure) {
    return PERMANENT_STATUSES.contains(failure.status());
  }

  static String text(Duration duration) {
    return duration.toMillis() + "ms";
  }

  private HttpPost request(String suffix, Map<String, Object> body, Duration wait) {
    var request = new HttpPost(sink + suffix);
    request.setHeader("Authorization", "Bearer " + token);
    request.setEntity(
        new ByteArrayEntity(
            JsonMapper.shared().writeValueAsBytes(body), ContentType.APPLICATION_JSON));
    request.setConfig(
        RequestConfig.custom()
            .setResponseTimeout(Timeout.of(wait.plus(TIMEOUT)))
            .setProtocolUpgradeEnabled(false)
            .build());
    return request;
  }

  private JsonNode send(HttpPost request, String expectedList, Consumer<JsonNode> extend) {
    try {
      return client.execute(request, response -> read(response, expectedList, extend));
    } catch (SSLPeerUnverifiedException e) {
      throw new ApiClientException(
          "The certificate is not that of " + sink.getAuthority() + ".", e);
    } catch (IOException e) {
      String cause = Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
      throw new ApiClientException("Cannot reach " + sink.getAuthority() + ": " + cause, e);
    }
  }

  private JsonNode read(
      ClassicHttpResponse response, String expectedList, Consumer<JsonNode> extend)
      throws IOException {
    JsonNode body =
        response.getEntity() == null
            ? MissingNode.getInstance()
            : new PullResponseReader(response.getEntity().getContent(), extend, System::nanoTime)
                .readFields();
    int status = response.getCode();
    if (status < 300 && body.path(expectedList).isArray()) {
      return body;
    }
    if (status == HttpStatus.SC_PROXY_AUTHENTICATION_REQUIRED) {
      throw new ApiClientException(
          "The proxy answered 407. Check the user and password in "
              + sink.getScheme().toUpperCase(Locale.ROOT)
              + "_PROXY.");
    }
    // Without a problem document, it came from a proxy or from another server.
    throw body.has("detail")
        ? new ApiClientException(explain(status, body.path("detail").asString()), status)
        : new ApiClientException(sink + " returned HTTP " + status + ", but not as a pull sink.");
  }

  /** The node's own words refer to a header and a route, which the command's user does not set. */
  private String explain(int status, String detail) {
    return switch (status) {
      case 401 ->
          "The token was refused. It is wrong, or "
              + sink
              + " is not a pull sink. Use the public port, which takes hooks.";
      case 404 -> "There is no pull sink at " + sink + ". Use the public port, which takes hooks.";
      default -> detail;
    };
  }

  @Override
  public void close() {
    client.close(CloseMode.IMMEDIATE);
  }
}
