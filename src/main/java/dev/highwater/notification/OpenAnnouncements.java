package dev.highwater.notification;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries the troubles whose end is still to be announced across a restart, which often is their
 * remedy. They are written only when the node stops, so that notifications never wait for the disk.
 * The notification thread updates them, and any thread may close.
 */
public final class OpenAnnouncements implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(OpenAnnouncements.class);

  private final Path file;

  /** The ids of the problems, by {@link Trouble#key}: those of the last run that are not back. */
  private final Map<String, String> inherited = new HashMap<>();

  private @Nullable Moment endsAt;

  /** Null until the first update, so that a start that fails changes nothing. */
  private volatile @Nullable Map<String, String> open;

  public OpenAnnouncements(Path dataDirectory) {
    this.file = dataDirectory.resolve("notifications.open");
  }

  /**
   * Returns the troubles of the last run that have not come back in time, once.
   *
   * @param announced those that this run has announced and will end
   */
  Map<String, String> update(Map<String, String> announced, List<Trouble> current, Moment now) {
    if (endsAt == null) {
      endsAt = now.plus(TroubleLedger.ABANDONED_AFTER);
      read();
    }
    Map<String, String> ended = new HashMap<>();
    boolean hadAny = !inherited.isEmpty();
    inherited.keySet().removeAll(announced.keySet());
    if (!inherited.isEmpty() && !now.isBefore(endsAt)) {
      ended.putAll(inherited);
      // A muted one lasts without being announced again.
      current.forEach(trouble -> ended.remove(trouble.key()));
      inherited.keySet().removeAll(ended.keySet());
    }
    if (hadAny && inherited.isEmpty()) {
      // After a kill, the next run would end them again.
      write(Map.of());
    }
    Map<String, String> all = new HashMap<>(inherited);
    all.putAll(announced);
    open = all;
    return ended;
  }

  private void read() {
    try {
      for (String line : Files.readAllLines(file)) {
        String[] fields = line.split("\t", 2);
        if (fields.length == 2) {
          inherited.put(fields[0], fields[1]);
        }
      }
    } catch (NoSuchFileException _) {
      // Nothing was open.
    } catch (IOException e) {
      log.warn("Cannot read {}, so its problems get no end: {}", file, e.toString());
    }
  }

  @Override
  public void close() {
    Map<String, String> last = open;
    if (last != null) {
      write(last);
    }
  }

  private void write(Map<String, String> troubles) {
    try {
      if (troubles.isEmpty()) {
        Files.deleteIfExists(file);
      } else {
        Files.write(
            file,
            troubles.entrySet().stream().map(one -> one.getKey() + "\t" + one.getValue()).toList());
      }
    } catch (IOException e) {
      log.warn("Cannot write {}, so its problems get no end: {}", file, e.toString());
    }
  }
}
