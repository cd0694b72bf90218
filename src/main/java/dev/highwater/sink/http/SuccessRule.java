package dev.highwater.sink.http;

import dev.highwater.hook.SourceRef;
import dev.highwater.rules.expression.Expression;
import dev.highwater.rules.expression.ExpressionException;
import dev.highwater.rules.expression.ResponseInput;
import dev.highwater.sink.http.transport.Response;
import dev.highwater.sink.http.transport.ResponseLimit;
import dev.highwater.task.CostlyWorkPool;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides whether a response means that the hook was delivered. Thread-safe. */
final class SuccessRule {

  /** A response is drained up to 64 KiB, so that the connection can be reused. */
  private static final int MAX_RESPONSE_BYTES = 64 * 1024;

  private final SourceRef source;
  private final Set<Integer> statuses;
  private final @Nullable Expression when;
  private final boolean conditionJudgesStatus;
  private final ResponseLimit limit;

  /**
   * Compiles the rule.
   *
   * @throws IllegalArgumentException if the expression is invalid
   */
  SuccessRule(SourceRef source, SuccessSettings settings) {
    this.source = source;
    this.statuses = settings.statuses();
    this.when =
        settings.when() == null
            ? null
            : Expression.compile(
                "success.when", settings.when(), Expression.Kind.RESPONSE_CONDITION);
    // Otherwise a condition such as !has(response.body.error) would accept a proxy's empty 502.
    this.conditionJudgesStatus = statuses.isEmpty() && when != null && when.readsResponseStatus();
    this.limit =
        new ResponseLimit(
            MAX_RESPONSE_BYTES,
            when == null ? ErrorResponse.MAX_BYTES : MAX_RESPONSE_BYTES,
            when == null ? ResponseLimit.BodyUse.ON_ERROR : ResponseLimit.BodyUse.JUDGED,
            this::accepts);
  }

  ResponseLimit limit() {
    return limit;
  }

  /** Whether a response with this status can be a success. */
  boolean accepts(int status) {
    return statuses.isEmpty()
        ? conditionJudgesStatus || status / 100 == 2
        : statuses.contains(status);
  }

  /** Whether a failure with this status is an ordinary one, which may be permanent. */
  boolean isErrorStatus(int status) {
    return status / 100 != 2 && !statuses.contains(status);
  }

  /**
   * Says why a response that the rule {@link #accepts} is a failure, or returns null. Quotes
   * nothing from the response.
   */
  @Nullable String objection(Response response) {
    if (when == null) {
      return null;
    }
    if (response.ending() != Response.Ending.COMPLETE) {
      return "success.when needs the whole response, which was cut short or exceeds 64 KiB";
    }
    var input =
        new ResponseInput(response.status(), ErrorResponse.headersOf(response), response.body());
    Supplier<@Nullable String> test = () -> objection(when, input);
    return when.averageSteps() > Expression.COSTLY_STEPS
        ? CostlyWorkPool.ATTEMPTS.runToEnd(source, 0, test)
        : CostlyWorkPool.ATTEMPTS.parse(source, input.body(), test);
  }

  private static @Nullable String objection(Expression when, ResponseInput input) {
    try {
      return when.test(input) ? null : "success.when is false";
    } catch (ExpressionException e) {
      return e.getMessage();
    }
  }
}
