package dev.highwater.sink.http;

import dev.highwater.sink.ConnectionErrors;
import dev.highwater.sink.DeliveryOutcome;
import dev.highwater.sink.http.auth.TokenUnavailableException;
import dev.highwater.sink.http.transport.HttpFailureDescriber;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import org.apache.hc.core5.http.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * Maps HTTP responses and failures to outcomes. Details never quote the peer or the configuration.
 */
final class HttpOutcomeMapper {
  private final HttpSinkSettings settings;
  private final InstantSource clock;

  HttpOutcomeMapper(HttpSinkSettings settings, InstantSource clock) {
    this.settings = settings;
    this.clock = clock;
  }

  DeliveryOutcome delivered(int status) {
    return new DeliveryOutcome.Delivered(detail(status, null));
  }

  /** For an error status. Uses only the status and headers. */
  DeliveryOutcome refused(HttpResponse response, @Nullable String remark) {
    return settings.isPermanent(response.getCode())
        ? new DeliveryOutcome.Permanent(detail(response.getCode(), remark))
        : retry(response, remark);
  }

  DeliveryOutcome retry(HttpResponse response, @Nullable String remark) {
    return new DeliveryOutcome.Transient(
        detail(response.getCode(), remark), RetryAfterParser.parse(response, clock.instant()));
  }

  private static String detail(int status, @Nullable String remark) {
    return remark == null
        ? DeliveryOutcome.HTTP + status
        : DeliveryOutcome.httpDetail(status, remark);
  }

  DeliveryOutcome timedOut(Duration timeout) {
    return failed(ConnectionErrors.timedOut(timeout));
  }

  DeliveryOutcome timedOutWithoutToken() {
    return DeliveryOutcome.Transient.unsent(
        ConnectionErrors.timedOut(settings.timeout()) + ", waiting for an access token");
  }

  DeliveryOutcome of(TokenUnavailableException e) {
    return new DeliveryOutcome.Transient("no access token: " + e.getMessage(), e.retryAfter())
        .unsentIf(true);
  }

  DeliveryOutcome of(IOException e) {
    String detail = HttpFailureDescriber.describe(e, settings.timeout(), settings.connectTimeout());
    return HttpFailureDescriber.isRefusal(e)
        ? DeliveryOutcome.Transient.refusal(detail)
        : failed(detail).unsentIf(HttpFailureDescriber.failedToConnect(e));
  }

  private static DeliveryOutcome failed(String detail) {
    return new DeliveryOutcome.Transient(detail, null);
  }
}
