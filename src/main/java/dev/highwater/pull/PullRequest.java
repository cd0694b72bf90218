package dev.highwater.pull;

import dev.highwater.config.SettingValueParser;
import dev.highwater.dispatch.PullSinks;
import dev.highwater.hook.ResponseExcerpt;
import dev.highwater.sink.DeliveryOutcome;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The JSON body of a pull call. A value above its limit is lowered to it, so that a consumer need
 * not know the limits. A field that is null or empty text counts as absent, because that is how a
 * Go or Java client writes one that it has not set.
 */
final class PullRequest {
  static final int MAX_ITEMS = 1_000;
  static final int MAX_LEASES = 10_000;

  private static final int DEFAULT_ITEMS = 10;
  private static final Duration DEFAULT_WAIT = Duration.ofSeconds(20);
  private static final Duration MAX_WAIT = Duration.ofSeconds(60);
  private static final Duration MIN_LEASE = Duration.ofMillis(100);
  private static final Duration MAX_DURATION = Duration.ofDays(365);

  /** The tree of a body that is all brackets would take thirty times its size. */
  private static final StreamReadConstraints LIMITS =
      StreamReadConstraints.builder().maxTokenCount(MAX_LEASES + 100).build();

  private static final JsonMapper JSON =
      JsonMapper.builder(JsonFactory.builder().streamReadConstraints(LIMITS).build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private final JsonNode fields;

  private PullRequest(JsonNode fields) {
    this.fields = fields;
  }

  static PullRequest parse(byte[] body, PullRoute.Action action) throws PullRefusal {
    JsonNode root;
    try {
      root = JSON.readTree(body);
    } catch (StreamConstraintsException e) {
      throw PullRefusal.invalid(
          "The body is too complex. A call takes up to " + MAX_LEASES + " leases.");
    } catch (JacksonException e) {
      throw PullRefusal.invalid("The body is not valid JSON.");
    }
    if (root.isMissingNode()) {
      return new PullRequest(JSON.createObjectNode());
    }
    if (!root.isObject()) {
      throw PullRefusal.invalid("The body must be a JSON object.");
    }
    var request = new PullRequest(root);
    if (root.propertyNames().stream()
        .anyMatch(name -> !action.fields.contains(name) && request.field(name) != null)) {
      throw PullRefusal.invalid(
          "The body has an unknown field. This call takes: "
              + String.join(", ", action.fields)
              + ".");
    }
    return request;
  }

  int max() throws PullRefusal {
    JsonNode value = field("max");
    if (value == null) {
      return DEFAULT_ITEMS;
    }
    double number = numberOf(value);
    if (!(number >= 1) || number != Math.floor(number)) {
      throw PullRefusal.invalid("max must be a whole number of at least 1.");
    }
    return (int) Math.min(number, MAX_ITEMS);
  }

  Duration waitTime() throws PullRefusal {
    Duration wait = duration("wait");
    return wait == null ? DEFAULT_WAIT : shorter(wait, MAX_WAIT);
  }

  Duration lease(PullSinks.Installed sink) throws PullRefusal {
    Duration lease = duration("lease");
    if (lease != null && lease.compareTo(MIN_LEASE) < 0) {
      throw PullRefusal.invalid("lease must be at least 100ms.");
    }
    return lease == null ? sink.settings().lease() : shorter(lease, sink.settings().maxLease());
  }

  /** The leases as sent, each once. */
  SequencedSet<String> leases() throws PullRefusal {
    JsonNode list = field("leases");
    String rule = "leases must be a list of up to " + MAX_LEASES + " lease values from items.";
    // Go and Java write an empty list as null.
    if (fields.path("leases").isNull()) {
      return new LinkedHashSet<>();
    }
    if (list == null || !list.isArray() || list.size() > MAX_LEASES) {
      throw PullRefusal.invalid(rule);
    }
    SequencedSet<String> leases = new LinkedHashSet<>();
    for (JsonNode lease : list) {
      if (!lease.isString()) {
        throw PullRefusal.invalid(rule);
      }
      leases.add(lease.stringValue());
    }
    return leases;
  }

  /** The outcome that a nack asks for, without these credentials in its reason. */
  DeliveryOutcome failure(Collection<String> credentials) throws PullRefusal {
    JsonNode dead = field("dead");
    if (dead != null && !dead.isBoolean()) {
      throw PullRefusal.invalid("dead must be true or false.");
    }
    Duration delay = duration("delay");
    String detail = "rejected by the consumer";
    return dead != null && dead.booleanValue()
        ? new DeliveryOutcome.Permanent(detail, false, reason(credentials))
        : new DeliveryOutcome.Transient(detail, delay, reason(credentials));
  }

  /** It may quote the hook, so it is the attempt's response, not its detail. */
  private @Nullable ResponseExcerpt reason(Collection<String> credentials) throws PullRefusal {
    JsonNode reason = field("reason");
    if (reason == null) {
      return null;
    }
    if (!reason.isString()) {
      throw PullRefusal.invalid("reason must be text.");
    }
    return NackReason.of(reason.stringValue(), credentials);
  }

  private @Nullable Duration duration(String name) throws PullRefusal {
    JsonNode value = field(name);
    if (value == null) {
      return null;
    }
    double seconds = numberOf(value);
    Duration duration = null;
    if (seconds >= 0) {
      duration =
          Duration.ofMillis((long) Math.min(seconds * 1000, (double) MAX_DURATION.toMillis()));
    } else if (value.isString()) {
      if (SettingValueParser.isMinutesOrMonths(value.stringValue())) {
        throw PullRefusal.invalid(name + ": " + SettingValueParser.MINUTES_OR_MONTHS + ".");
      }
      duration = SettingValueParser.duration(value.stringValue());
    }
    if (duration == null || duration.isNegative()) {
      throw PullRefusal.invalid(
          name + " must be a duration such as 20s or 500ms, or a number of seconds.");
    }
    return shorter(duration, MAX_DURATION);
  }

  /**
   * A number may be quoted, as one from an environment variable often is. NaN for anything else.
   */
  private static double numberOf(JsonNode value) {
    Number number = null;
    if (value.isNumber()) {
      number = value.numberValue();
    } else if (value.isString()) {
      number = SettingValueParser.number(value.stringValue());
    }
    return number == null ? Double.NaN : number.doubleValue();
  }

  private @Nullable JsonNode field(String name) {
    JsonNode value = fields.get(name);
    return value == null || value.isNull() || (value.isString() && value.stringValue().isEmpty())
        ? null
        : value;
  }

  private static Duration shorter(Duration one, Duration other) {
    return Collections.min(List.of(one, other));
  }
}
