package dev.highwater.operator.hook;

import dev.highwater.operator.http.ApiException;
import dev.highwater.operator.http.ApiTimestamps;
import dev.highwater.operator.search.AggregateDeliveryStatus;
import dev.highwater.operator.search.HookProgress;
import dev.highwater.operator.search.HookQuery;
import dev.highwater.sink.ForwardedHeaderSelector;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.RequestParam;

/** The query parameters that listing, export, redelivery and giving up share. */
record SearchParameters(
    @RequestParam(required = false) @Nullable String tenant,
    @RequestParam(required = false) @Nullable String source,
    @RequestParam(required = false) @Nullable AggregateDeliveryStatus state,
    @RequestParam(required = false) @Nullable HookProgress progress,
    @RequestParam(required = false) @Nullable Instant since,
    @RequestParam(required = false) @Nullable Instant until,
    @RequestParam(required = false) @Nullable String header,
    @RequestParam(name = "event-id", required = false) @Nullable String eventId,
    @RequestParam(name = "event-type", required = false) @Nullable String eventType,
    @RequestParam(required = false) @Nullable String q) {

  private static final int MAX_TEXT_LENGTH = 256;

  HookQuery toQuery(HookRedactor secrets) {
    long from = ApiTimestamps.millis(since, 0);
    long to = ApiTimestamps.millis(until, Long.MAX_VALUE);
    ApiTimestamps.checkRange(from, to);
    if (eventId != null && eventId.isBlank()) {
      throw ApiException.invalid("event-id must not be empty.");
    }
    return new HookQuery(
        tenant,
        source,
        state,
        from,
        to,
        headerOf(header, secrets),
        eventId,
        textOf("event-type", eventType == null ? null : eventType.strip()),
        textOf("q", q),
        progress);
  }

  private static @Nullable String textOf(String name, @Nullable String text) {
    if (text != null && (text.isEmpty() || text.length() > MAX_TEXT_LENGTH)) {
      throw ApiException.invalid(name + " must have 1 to " + MAX_TEXT_LENGTH + " characters.");
    }
    return text;
  }

  /** Parses {@code name}, {@code name:value} or {@code name=value}. */
  private static HookQuery.@Nullable Header headerOf(@Nullable String text, HookRedactor secrets) {
    if (text == null) {
      return null;
    }
    // A name has neither separator, so the first one ends it.
    String[] parts = text.split("[:=]", 2);
    String name = parts[0].strip();
    if (!ForwardedHeaderSelector.isToken(name)) {
      throw ApiException.invalid("header must be one header, as name, name:value or name=value.");
    }
    if (parts.length == 1) {
      return new HookQuery.Header(name, null);
    }
    if (secrets.isSecretHeader(name)) {
      throw ApiException.invalid(
          name + " holds secrets, so it can be searched by name but not by value.");
    }
    return new HookQuery.Header(name, parts[1].strip());
  }
}
