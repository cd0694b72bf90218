package dev.highwater.replay.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.HookId;
import dev.highwater.hook.HookSelection;
import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.ReplayJob.Cursor;
import dev.highwater.hook.ReplaySinkProgress;
import dev.highwater.hook.ReplaySinkProgress.Position;
import dev.highwater.hook.SourceRef;
import dev.highwater.source.SinkDefinition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Where a replay of dead letters goes on after an older release has moved its cursor. */
@Tag("fast")
class SinkPositionsTest {
  private static final List<String> SINKS = List.of("a", "b", "c");

  @Test
  void eachSinkGoesOnFromTheFurtherOfTheCursorAndItsOwnPosition() {
    SinkPositions positions =
        positions(
            new Cursor(1, 20, 5, 0, 0, 0),
            Position.START,
            new Position(10, 9),
            new Position(30, 1));

    assertThat(positions.unfinished()).containsExactly(1, 2);
    assertThat(scanOf(positions, 1)).isEqualTo(new Position(20, 5));
    assertThat(scanOf(positions, 2)).isEqualTo(new Position(30, 1));
  }

  @Test
  void aJobWhoseCursorStoppedInAFinishedSinkStillEnds() {
    SinkPositions positions =
        positions(
            new Cursor(2, 20, 5, 0, 0, 0), Position.START, Position.FINISHED, Position.FINISHED);

    ReplayJob after =
        Objects.requireNonNull(positions.next(-1, _ -> true))
            .after(new ReplayCandidates<>(List.of(), 1, 0, 0, 0, true), 0);

    assertThat(after.state()).isEqualTo(ReplayJob.State.DONE);
  }

  private static Position scanOf(SinkPositions positions, int sink) {
    Cursor from = Objects.requireNonNull(positions.next(-1, one -> one == sink)).scanned().cursor();
    return new Position(from.at(), from.seq());
  }

  private static SinkPositions positions(Cursor cursor, Position... stored) {
    return new SinkPositions(
        new ReplayJob(
            HookId.of(1, 1, 1),
            "",
            ReplayJob.Kind.DEAD_LETTERS,
            SourceRef.of("shop"),
            SINKS,
            HookSelection.DEFAULT,
            0,
            99,
            99,
            99,
            100,
            1,
            cursor,
            ReplayJob.State.RUNNING,
            "",
            Stream.of(stored).map(position -> new ReplaySinkProgress(position, false)).toList()),
        SINKS.stream().map(name -> SinkDefinition.of(name, "log", Map.of())).toList());
  }
}
