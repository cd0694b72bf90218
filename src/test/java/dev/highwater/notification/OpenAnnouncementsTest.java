package dev.highwater.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("fast")
class OpenAnnouncementsTest {
  private static final Trouble BACKUP =
      Trouble.ofNode(TroubleKind.BACKUP, "It failed.", "It works.");
  private static final Map<String, String> OPEN = Map.of(BACKUP.key(), "backup");
  private static final Moment LATER = Moments.START.plus(TroubleLedger.ABANDONED_AFTER);

  @TempDir Path directory;

  @BeforeEach
  void stopWithAnAnnouncedTrouble() {
    var tracker = new TroubleTracker("a", TroubleLedger.ALONE, _ -> {});
    tracker.update(List.of(BACKUP), null, _ -> false, Moments.START, Duration.ZERO);
    try (var open = new OpenAnnouncements(directory)) {
      open.update(tracker.open(), List.of(BACKUP), Moments.START);
    }
  }

  @Test
  void aTroubleThatARestartCuredEndsOnceEvenAfterFurtherRestarts() {
    new OpenAnnouncements(directory).close();
    try (var open = new OpenAnnouncements(directory)) {
      assertThat(open.update(Map.of(), List.of(), Moments.START)).isEmpty();
    }
    try (var open = new OpenAnnouncements(directory)) {
      open.update(Map.of(), List.of(), Moments.START);

      assertThat(open.update(Map.of(), List.of(), LATER)).isEqualTo(OPEN);
      assertThat(open.update(Map.of(), List.of(), LATER)).isEmpty();
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void anEndIsNotRepeatedAfterAKill() {
    var killed = new OpenAnnouncements(directory);
    killed.update(Map.of(), List.of(), Moments.START);
    assertThat(killed.update(Map.of(), List.of(), LATER)).isEqualTo(OPEN);

    try (var open = new OpenAnnouncements(directory)) {
      open.update(Map.of(), List.of(), Moments.START);
      assertThat(open.update(Map.of(), List.of(), LATER)).isEmpty();
    }
  }

  @Test
  void aTroubleThatIsAnnouncedAgainIsLeftToThisRun() {
    try (var open = new OpenAnnouncements(directory)) {
      open.update(OPEN, List.of(BACKUP), Moments.START);

      assertThat(open.update(Map.of(), List.of(), LATER)).isEmpty();
    }
  }

  @Test
  void aMutedTroubleEndsOnlyWhenItIsGone() {
    try (var open = new OpenAnnouncements(directory)) {
      open.update(Map.of(), List.of(BACKUP), Moments.START);

      assertThat(open.update(Map.of(), List.of(BACKUP), LATER)).isEmpty();
      assertThat(open.update(Map.of(), List.of(), LATER)).isEqualTo(OPEN);
    }
  }
}
