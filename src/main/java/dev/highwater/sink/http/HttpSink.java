package dev.highwater.sink.http;

import dev.highwater.hook.ResponseExcerpt;
import dev.highwater.hook.SourceRef;
import dev.highwater.redaction.CredentialMasker;
import dev.highwater.sink.AttemptTimeout;
import dev.highwater.sink.DeliveryAttempt;
import dev.highwater.sink.DeliveryOutcome;
import dev.highwater.sink.MessageClass;
import dev.highwater.sink.Sink;
import dev.highwater.sink.SinkAttemptBounds;
import dev.highwater.sink.http.auth.AuthorizationHeaderSupplier;
import dev.highwater.sink.http.auth.TokenUnavailableException;
import dev.highwater.sink.http.transport.Deadline;
import dev.highwater.sink.http.transport.HttpTransport;
import dev.highwater.sink.http.transport.Response;
import dev.highwater.task.CostlyWorkPool;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Posts hooks to one URL. The attempt's thread builds the request and waits for the response. */
final class HttpSink implements Sink {
  /** Masking a longer error page can take milliseconds, for every attempt in flight. */
  private static final int MAX_QUICKLY_MASKED_BYTES = 1 << 10;

  private final HttpSinkSettings settings;
  private final HttpRequestBuilder writer;
  private final RequestSigner signer;
  private final SuccessRule success;
  private final AuthorizationHeaderSupplier authorization;
  private final HttpTransport transport;
  private final HttpOutcomeMapper outcomes;
  private final SinkAttemptBounds bounds;

  HttpSink(
      SourceRef source,
      HttpSinkSettings settings,
      HttpRequestBuilder writer,
      RequestSigner signer,
      SuccessRule success,
      AuthorizationHeaderSupplier authorization,
      HttpTransport transport,
      HttpOutcomeMapper outcomes,
      SinkAttemptBounds bounds) {
    this.settings = settings;
    this.writer = writer;
    this.signer = signer;
    this.success = success;
    this.authorization = authorization;
    this.transport = transport;
    this.outcomes = outcomes;
    this.bounds = bounds;
  }

  @Override
  public DeliveryOutcome deliver(DeliveryAttempt attempt) throws InterruptedException {
    byte[] body = HttpRequestBuilder.bodyOf(attempt);
    Duration timeout = AttemptTimeout.forSize(settings.timeout(), body.length);
    Deadline deadline = Deadline.after(timeout);
    AuthorizationHeaderSupplier.Credential credential;
    try {
      credential = authorization.credential(settings.timeout());
    } catch (TokenUnavailableException e) {
      return outcomes.of(e);
    } catch (TimeoutException e) {
      return outcomes.timedOutWithoutToken();
    }
    // Signing a large body waits for its share of the CPU. That wait must not use up the timeout.
    Duration left = Duration.ofNanos(deadline.nanos() - System.nanoTime());
    Supplier<RequestSigner.Signed> sign =
        () -> signer.sign(attempt, writer.build(attempt, body, credential), body);
    boolean waits =
        body.length > MessageClass.MAX_SMALL_BYTES
            && signer.readsBody(attempt, writer.build(attempt, body, credential));
    RequestSigner.Signed signed = waits ? attempt.passOver(body, sign) : sign.get();
    Response response;
    try {
      response =
          transport.send(
              writer.toHttp(signed.request()), body, success.limit(), Deadline.after(left));
    } catch (IOException e) {
      return outcomes.of(e);
    } catch (TimeoutException e) {
      return outcomes.timedOut(timeout);
    }
    credential.onResponse(response.status());
    return outcomeOf(attempt, response, () -> signer.hint(attempt, signed));
  }

  private DeliveryOutcome outcomeOf(
      DeliveryAttempt attempt, Response response, Supplier<@Nullable String> signatureHint) {
    int status = response.status();
    if (!success.accepts(status)) {
      String objection = status / 100 == 2 ? "not in success.statuses" : null;
      return failureOf(attempt, response, objection, signatureHint);
    }
    String objection = success.objection(response);
    return objection == null
        ? outcomes.delivered(status)
        : failureOf(attempt, response, objection, signatureHint);
  }

  /**
   * Describes a response that is no success, with an excerpt in which credentials are masked.
   *
   * @param objection why the sink's {@code success} settings refuse it, or null
   */
  private DeliveryOutcome failureOf(
      DeliveryAttempt attempt,
      Response response,
      @Nullable String objection,
      Supplier<@Nullable String> signatureHint) {
    int status = response.status();
    String hint = status == 400 || status == 401 || status == 403 ? signatureHint.get() : null;
    DeliveryOutcome failure =
        success.isErrorStatus(status)
            ? outcomes.refused(response.head(), hint == null ? objection : hint)
            : outcomes.retry(response.head(), objection);
    Supplier<ResponseExcerpt> excerpt = () -> excerptOf(attempt, response);
    return failure.withResponse(
        response.body().length > MAX_QUICKLY_MASKED_BYTES
            ? CostlyWorkPool.ATTEMPTS.runToEnd(attempt.received().source(), 0, excerpt)
            : excerpt.get());
  }

  private ResponseExcerpt excerptOf(DeliveryAttempt attempt, Response response) {
    var masker = new CredentialMasker(SinkCredentials.of(settings, response.request(), attempt));
    return ResponseExcerpts.of(ErrorResponse.of(response), masker);
  }

  @Override
  public SinkAttemptBounds bounds() {
    return bounds;
  }

  @Override
  public void close() {
    authorization.close();
    transport.close();
  }
}
