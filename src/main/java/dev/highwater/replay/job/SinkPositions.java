package dev.highwater.replay.job;

import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.ReplayJob.Cursor;
import dev.highwater.hook.ReplaySinkProgress;
import dev.highwater.hook.ReplaySinkProgress.Position;
import dev.highwater.source.SinkDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How far a job has come at each of its sinks, so that one can fall behind the others. Sinks are
 * numbered by their place in the job. Immutable.
 *
 * <p>A step stores each sink's position, and the one furthest behind as the job's cursor. An older
 * release continues from that cursor for all sinks, so a sink is at whichever is further ahead.
 */
public final class SinkPositions {
  private final ReplayJob job;
  private final List<SinkDefinition> sinks;
  private final List<Position> positions;

  SinkPositions(ReplayJob job, List<SinkDefinition> sinks) {
    this.job = job;
    this.sinks = sinks;
    List<Position> byCursor = IntStream.range(0, sinks.size()).mapToObj(this::byCursor).toList();
    List<Position> furthest = new ArrayList<>(byCursor);
    for (int sink = 0; sink < job.progress().size(); sink++) {
      furthest.set(sink, byCursor.get(sink).max(job.progress().get(sink).position()));
    }
    // An older release may have stopped in a sink that was finished. The job still needs a last
    // step.
    positions = furthest.stream().allMatch(Position::isFinished) ? byCursor : furthest;
  }

  /**
   * Whether the job can serve its sinks apart. A hook from the archive or the quarantine is stored
   * once for all sinks, and a step for one sink can take a hook out of a search's results.
   */
  static boolean canDiffer(ReplayJob job) {
    return !job.kind().storesBodies() && job.choice().search() == null && job.sinks().size() > 1;
  }

  /** A cursor passes through the dead letters sink by sink. */
  private Position byCursor(int sink) {
    Cursor cursor = job.cursor();
    if (canDiffer(job) && job.kind() == ReplayJob.Kind.DEAD_LETTERS && sink != cursor.sink()) {
      return sink < cursor.sink() ? Position.FINISHED : Position.START;
    }
    return new Position(cursor.at(), cursor.seq());
  }

  List<Integer> unfinished() {
    return IntStream.range(0, positions.size())
        .filter(sink -> !positions.get(sink).isFinished())
        .boxed()
        .toList();
  }

  /**
   * Chooses the sinks of the next step, or returns null if it must wait.
   *
   * @param lastServed the {@link Pass#leader} of the previous step, or -1
   */
  @Nullable Pass next(int lastServed, IntPredicate hasRoom) {
    List<Integer> ready = unfinished().stream().filter(hasRoom::test).toList();
    if (!canDiffer(job)) {
      return ready.size() == sinks.size() ? new Pass(-1, ready) : null;
    }
    if (ready.isEmpty()) {
      return null;
    }
    if (job.kind() == ReplayJob.Kind.DEAD_LETTERS) {
      return new Pass(ready.getFirst(), ready.subList(0, 1));
    }
    // In turns, so that a sink that is catching up does not starve the others.
    int leader =
        ready.stream().filter(sink -> sink > lastServed).findFirst().orElse(ready.getFirst());
    Position from = positions.get(leader);
    return new Pass(
        leader, ready.stream().filter(sink -> positions.get(sink).equals(from)).toList());
  }

  /** One step for sinks that are at the same position. */
  public final class Pass {
    private final int leader;
    private final List<Integer> served;

    private Pass(int leader, List<Integer> served) {
      this.leader = leader;
      this.served = served;
    }

    /** The sink whose turn it is, or -1 if the job serves all together. */
    int leader() {
      return leader;
    }

    List<Integer> served() {
      return served;
    }

    public List<SinkDefinition> sinks() {
      return served.stream().map(sinks::get).toList();
    }

    /** The job to scan for: only these sinks, from their position. */
    public ReplayJob scanned() {
      if (!canDiffer(job)) {
        return job;
      }
      Position from = positions.get(leader);
      return job.narrowed(
          sinks().stream().map(SinkDefinition::name).toList(),
          new Cursor(0, from.at(), from.seq(), 0, 0, 0));
    }

    /** The whole job after a step that requeued that many of the scan's candidates. */
    public ReplayJob after(ReplayCandidates<?> found, long moved) {
      if (!canDiffer(job)) {
        return job.after(found.step(moved), found.last());
      }
      List<Position> next = new ArrayList<>(positions);
      Position reached = found.last() ? Position.FINISHED : new Position(found.at(), found.seq());
      served.forEach(sink -> next.set(sink, reached));
      List<String> refusing = job.refusingSinks();
      List<ReplaySinkProgress> progress = new ArrayList<>();
      for (int sink = 0; sink < next.size(); sink++) {
        progress.add(
            new ReplaySinkProgress(next.get(sink), refusing.contains(job.sinks().get(sink))));
      }
      ReplayCandidates<?> whole = furthestBehind(found, next);
      return job.after(whole.step(moved), whole.last()).withProgress(progress);
    }

    /** Gives the scan's result the position from which an older release would miss nothing. */
    private <C> ReplayCandidates<C> furthestBehind(ReplayCandidates<C> found, List<Position> next) {
      List<Position> open = next.stream().filter(one -> !one.isFinished()).toList();
      if (job.kind() == ReplayJob.Kind.STORED) {
        long seq = open.stream().mapToLong(Position::seq).min().orElse(job.lastSeq() + 1);
        return new ReplayCandidates<>(
            found.candidates(),
            found.skipped(),
            0,
            0,
            seq,
            seq > job.cursor().seq() ? found.passed() : 0,
            open.isEmpty());
      }
      Position first = open.isEmpty() ? Position.START : open.getFirst();
      int sink = open.isEmpty() ? next.size() : next.indexOf(first);
      return new ReplayCandidates<>(
          found.candidates(), sink, first.at(), first.seq(), found.passed(), open.isEmpty());
    }
  }
}
