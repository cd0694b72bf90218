package dev.highwater.operator.hook;

import dev.highwater.operator.http.EnumNames;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.replay.deadletter.DeadLetterActionResult;
import dev.highwater.replay.deadletter.DeadLetterActionResult.SinkOutcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the responses to redelivering and giving up have in common. */
final class HookActionViews {
  private HookActionViews() {}

  /**
   * Pending deliveries to one sink that were not changed at once.
   *
   * @param reason after-attempt, not-pending, running, queued, behind, unclaimed, older-release,
   *     sink-removed, unavailable or unknown
   * @param detail the reason as a sentence
   */
  @OpenApiName("Hooks.Note")
  record Note(String sink, String reason, int deliveries, String detail) {}

  /** Groups the results' notes by sink and reason. */
  static List<Note> notesOf(List<? extends DeadLetterActionResult> results) {
    Map<SinkOutcome, Integer> counts = new LinkedHashMap<>();
    results.forEach(result -> result.notes().forEach(note -> counts.merge(note, 1, Integer::sum)));
    return counts.entrySet().stream()
        .map(
            count ->
                new Note(
                    count.getKey().sink(),
                    EnumNames.of(count.getKey().outcome()),
                    count.getValue(),
                    count.getKey().message()))
        .toList();
  }
}
