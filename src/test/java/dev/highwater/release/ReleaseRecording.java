package dev.highwater.release;

import dev.highwater.cluster.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/** What a fixture's writer leaves for its readers: the saved variables and the time of the kill. */
final class ReleaseRecording {
  private static final String SAVED = "saved/variables.json";

  /** Between the short waits of the fixtures, which take minutes, and the long ones of a day. */
  private static final Duration DOWNTIME = Duration.ofMinutes(20);

  private ReleaseRecording() {}

  static void save(Path home, Map<String, String> variables) throws IOException {
    var saved = new TreeMap<>(variables);
    saved.put("killed", Instant.now().toString());
    Files.createDirectories(home.resolve(SAVED).getParent());
    JsonMapper.shared().writeValue(home.resolve(SAVED), saved);
  }

  static Map<String, String> saved(Path home) {
    Map<String, String> saved = new TreeMap<>();
    JsonMapper.shared()
        .readTree(home.resolve(SAVED))
        .forEachEntry((name, value) -> saved.put(name, value.asString()));
    return saved;
  }

  /** Sets a clock to shortly after the kill. A node's clock can be set only in whole seconds. */
  static Duration skew(Path home) {
    Instant killed = Instant.parse(saved(home).getOrDefault("killed", ""));
    return Duration.ofSeconds(Duration.between(Instant.now(), killed.plus(DOWNTIME)).toSeconds());
  }

  /** {@link TestDatabase#skewClock} leaves out the clock that a starting node reads first. */
  static void skewEveryClock(TestDatabase database, Duration skew) {
    database.execute("CREATE SCHEMA skewed");
    for (String clock : List.of("now", "clock_timestamp")) {
      database.execute(
          """
          CREATE FUNCTION skewed.%s() RETURNS timestamptz LANGUAGE sql
          AS 'SELECT pg_catalog.%s() + make_interval(secs => %d)'
          """
              .formatted(clock, clock, skew.toSeconds()));
    }
    database.execute(
        "ALTER DATABASE " + database.name() + " SET search_path = public, skewed, pg_catalog");
  }
}
