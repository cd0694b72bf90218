package dev.highwater.sink;

import static dev.highwater.sink.SinkSettingsBinder.require;

import dev.highwater.config.ExactBinder;
import dev.highwater.config.SettingValueParser;
import java.util.Map;

/**
 * Spellings of the common sink settings that {@link ExactBinder} would take but release 1.2.0
 * refuses. Members of a cluster share stored sources, so all must accept the same.
 */
final class ReleasedSinkSyntax {
  private static final String RATE = "rate-limit.hooks-per-second";

  private ReleasedSinkSyntax() {}

  /**
   * Refuses them.
   *
   * @throws IllegalArgumentException starting with the key
   */
  static void apply(Map<String, String> settings) {
    String rate = settings.get(RATE);
    if (rate != null) {
      require(
          rate.strip().matches("\\d*\\.?\\d+"),
          RATE + " must be a number in plain digits, from 0.001 to 1000000");
    }
    String cap = settings.get("retry.retry-after-max");
    require(
        cap == null || !cap.matches(" *\\d+"),
        "retry.retry-after-max must be a duration with a unit, such as 0s or 2h");
    require(
        !settings.containsKey("retry.delays") || !settings.containsKey("retry.delays[0]"),
        "retry.delays and retry.delays[0] are both set");
    String delays = settings.get("retry.delays");
    require(
        delays == null || !delays.isBlank(),
        "retry.delays is empty; for no retries, set retry.attempts to 1 instead");
    require(
        settings.keySet().stream().noneMatch(key -> ExactBinder.isBelow(key, "transform.body")),
        "transform.body must be one string; in YAML, put it in single quotes or after |");
    settings.forEach(
        (key, value) ->
            require(
                key.matches("http-?[vV]ersion")
                    || !key.matches("(?i)http[-_]*version")
                    || value.equals(SettingValueParser.keyword(value)),
                "http-version must be 1.1, 2 or h2c"));
  }
}
