package dev.highwater.operator.http;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * Rejects an API request with a problem document (RFC 9457). The {@code code} is stable; the
 * message is not.
 */
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final HttpStatus status;
  private final String code;
  private final @Nullable Duration retryAfter;
  private final transient List<FieldError> errors;

  /** An error in one field of the request body, such as {@code sinks[0].url}. */
  @OpenApiName("Problem.FieldError")
  public record FieldError(String field, String detail) {}

  public ApiException(HttpStatus status, String code, String detail) {
    this(status, code, detail, null);
  }

  private ApiException(
      HttpStatus status, String code, String detail, @Nullable Duration retryAfter) {
    this(status, code, detail, retryAfter, List.of());
  }

  private ApiException(
      HttpStatus status,
      String code,
      String detail,
      @Nullable Duration retryAfter,
      List<FieldError> errors) {
    // An expected outcome, so no stack trace.
    super(detail, null, false, false);
    this.status = status;
    this.code = code;
    this.retryAfter = retryAfter;
    this.errors = errors;
  }

  public static ApiException invalid(String detail) {
    return invalid(detail, List.of());
  }

  public static ApiException invalid(String detail, List<FieldError> errors) {
    return new ApiException(HttpStatus.BAD_REQUEST, "invalid_request", detail, null, errors);
  }

  public static ApiException notFound(String detail) {
    return new ApiException(HttpStatus.NOT_FOUND, "not_found", detail);
  }

  public static ApiException conflict(String detail) {
    return new ApiException(HttpStatus.CONFLICT, "conflict", detail);
  }

  /** The write path rejected the change and nothing was stored, unless the outcome is unknown. */
  public static ApiException refused(IntakeResult.Refused refusal, String detail) {
    if (refusal.code() == IngestErrorCode.OUTCOME_UNKNOWN) {
      return outcomeUnknown();
    }
    return new ApiException(
        HttpStatus.SERVICE_UNAVAILABLE,
        refusal.code().code(),
        refusal.cause() == null ? detail : detail + " Cause: " + refusal.cause() + ".",
        refusal.retryAfter());
  }

  static ApiException outcomeUnknown() {
    return new ApiException(
        HttpStatus.GATEWAY_TIMEOUT,
        IngestErrorCode.OUTCOME_UNKNOWN.code(),
        "The change may have been stored; check before you repeat it.");
  }

  /** A transient failure, which must not be reported as an empty result. */
  public static ApiException unavailable(String detail) {
    return new ApiException(
        HttpStatus.SERVICE_UNAVAILABLE, "store_unavailable", detail, Duration.ofSeconds(1));
  }

  public static ApiException busy(String detail) {
    return new ApiException(HttpStatus.SERVICE_UNAVAILABLE, "busy", detail, Duration.ofSeconds(1));
  }

  HttpStatus status() {
    return status;
  }

  List<FieldError> errors() {
    return errors;
  }

  String code() {
    return code;
  }

  /** Returns the retry delay, or null if retrying will not help. */
  @Nullable Duration retryAfter() {
    return retryAfter;
  }
}
