package dev.highwater.replay;

import dev.highwater.hook.HookSelection;
import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.SourceRef;
import dev.highwater.rules.FilterSettings;
import java.util.List;
import java.util.Map;

/**
 * A request to create a replay job.
 *
 * @param key idempotency key of up to 64 characters; empty for none
 * @param sinks sink names, or empty for all current sinks; must be empty for quarantine, where sink
 *     filters decide
 * @param choice selects stored hooks; archive replays use only its filter, and other kinds require
 *     {@link HookSelection#DEFAULT}
 * @param from start of the range in Unix milliseconds: when a delivery was dead-lettered, or a hook
 *     or quarantine entry arrived
 * @param to end of the range; {@link Long#MAX_VALUE} means the present
 * @param perSecond maximum deliveries per second, 1 to 10,000
 */
public record ReplayRequest(
    String key,
    ReplayJob.Kind kind,
    SourceRef source,
    List<String> sinks,
    HookSelection choice,
    long from,
    long to,
    int perSecond) {
  private static final int MAX_KEY_LENGTH = 64;
  private static final int MAX_PER_SECOND = 10_000;
  private static final int MAX_SINKS = 100;
  private static final int MAX_FILTER_LENGTH = 16_384;

  /** Creates a request with the default selection. */
  public ReplayRequest(
      String key,
      ReplayJob.Kind kind,
      SourceRef source,
      List<String> sinks,
      long from,
      long to,
      int perSecond) {
    this(key, kind, source, sinks, HookSelection.DEFAULT, from, to, perSecond);
  }

  public ReplayRequest {
    check(
        key.length() <= MAX_KEY_LENGTH, "key must have at most " + MAX_KEY_LENGTH + " characters");
    check(key.chars().allMatch(c -> c >= ' ' && c <= '~'), "key must be printable ASCII");
    check(isValidRate(perSecond), "rate must be 1 to " + MAX_PER_SECOND);
    check(from >= 0, "from must not be negative");
    check(to >= from, "to must not be before from");
    check(sinks.size() <= MAX_SINKS, "sinks must be at most " + MAX_SINKS);
    check(
        !kind.isQuarantine() || sinks.isEmpty(),
        "sinks cannot be set for a quarantine replay: released hooks go to every "
            + "matching sink");
    check(
        kind == ReplayJob.Kind.STORED || choice.was().equals(HookSelection.DEFAULT.was()),
        "only stored hooks can be selected by delivery state, so set the kind to stored");
    check(
        kind == ReplayJob.Kind.STORED
            || kind == ReplayJob.Kind.ARCHIVED
            || choice.filter().isEmpty(),
        "only stored and archived hooks can be selected by a filter");
    checkFilter(choice.filter());
    sinks = sinks.stream().distinct().toList();
  }

  public ReplayRequest withoutKey() {
    return new ReplayRequest("", kind, source, sinks, choice, from, to, perSecond);
  }

  static boolean isValidRate(int perSecond) {
    return perSecond >= 1 && perSecond <= MAX_PER_SECOND;
  }

  private static void checkFilter(Map<String, String> filter) {
    int length = 0;
    for (var setting : filter.entrySet()) {
      length += setting.getKey().length() + setting.getValue().length();
    }
    check(
        length <= MAX_FILTER_LENGTH,
        "filter must have at most " + MAX_FILTER_LENGTH + " characters");
    for (String setting : FilterSettings.extractFrom(filter).rest().keySet()) {
      throw new IllegalArgumentException(
          setting + " is not a filter setting; expected a key such as filter[0].header");
    }
  }

  private static void check(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
