package dev.highwater.replay.job;

import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.ReplayJob.Cursor;
import dev.highwater.source.SinkDefinition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How far a job has come at each of its sinks, so that one can fall behind the others. Sinks are
 * numbered by their place in the job. Not thread-safe.
 *
 * <p>Only the position of the sink that is furthest behind is stored, as the job's cursor, which
 * every release can continue. A runner that starts from there scans again for the other sinks, and
 * a job never requeues its own deliveries.
 */
public final class SinkPositions {
  private record Position(long at, long seq, boolean isFinished) {}

  private static final Position FINISHED = new Position(0, 0, true);

  private List<Position> positions = List.of();

  /** The stored cursor that the positions belong to. */
  private @Nullable Cursor stored;

  private int lastServed = -1;

  /**
   * Whether the job can serve its sinks apart. A hook from the archive or the quarantine is stored
   * once for all sinks, and a second scan would count retried deliveries twice.
   */
  static boolean canDiffer(ReplayJob job) {
    return !job.kind().storesBodies()
        && !ReplayThrottle.retriesWaiting(job)
        && job.sinks().size() > 1;
  }

  /** Starts again from the job's cursor, unless the last step here wrote it. */
  void follow(ReplayJob job, int sinks) {
    Cursor cursor = job.cursor();
    if (cursor.equals(stored) && positions.size() == sinks) {
      return;
    }
    stored = cursor;
    positions =
        new ArrayList<>(Collections.nCopies(sinks, new Position(cursor.at(), cursor.seq(), false)));
    if (canDiffer(job) && job.kind() == ReplayJob.Kind.DEAD_LETTERS) {
      for (int sink = 0; sink < sinks; sink++) {
        if (sink != cursor.sink()) {
          positions.set(sink, sink < cursor.sink() ? FINISHED : new Position(job.from(), 0, false));
        }
      }
    }
  }

  List<Integer> unfinished() {
    return IntStream.range(0, positions.size())
        .filter(sink -> !positions.get(sink).isFinished())
        .boxed()
        .toList();
  }

  /** Chooses the sinks of the next step, or returns null if it must wait. */
  @Nullable Pass next(ReplayJob job, List<SinkDefinition> sinks, IntPredicate hasRoom) {
    List<Integer> ready = unfinished().stream().filter(hasRoom::test).toList();
    if (!canDiffer(job)) {
      return ready.size() == sinks.size() ? new Pass(job, sinks, ready) : null;
    }
    if (ready.isEmpty()) {
      return null;
    }
    if (job.kind() == ReplayJob.Kind.DEAD_LETTERS) {
      return new Pass(job, sinks, ready.subList(0, 1));
    }
    // In turns, so that a sink that is catching up does not starve the others.
    lastServed =
        ready.stream().filter(sink -> sink > lastServed).findFirst().orElse(ready.getFirst());
    Position from = positions.get(lastServed);
    return new Pass(
        job, sinks, ready.stream().filter(sink -> positions.get(sink).equals(from)).toList());
  }

  /** One step for sinks that are at the same position. */
  public final class Pass {
    private final ReplayJob job;
    private final List<SinkDefinition> all;
    private final List<Integer> served;

    private Pass(ReplayJob job, List<SinkDefinition> all, List<Integer> served) {
      this.job = job;
      this.all = all;
      this.served = served;
    }

    List<Integer> served() {
      return served;
    }

    public List<SinkDefinition> sinks() {
      return served.stream().map(all::get).toList();
    }

    /** The job to scan for: only these sinks, from their position. */
    public ReplayJob scanned() {
      if (!canDiffer(job)) {
        return job;
      }
      Position from = positions.get(served.getFirst());
      return job.narrowed(
          sinks().stream().map(SinkDefinition::name).toList(),
          new Cursor(0, from.at(), from.seq(), 0, 0, 0));
    }

    /** Gives the scan's result the position that the whole job has after it. */
    public <C> ReplayCandidates<C> ofWholeJob(ReplayCandidates<C> found) {
      if (!canDiffer(job)) {
        return found;
      }
      List<Position> next = after(found);
      List<Position> open = next.stream().filter(one -> !one.isFinished()).toList();
      if (job.kind() == ReplayJob.Kind.STORED) {
        long seq = open.stream().mapToLong(Position::seq).min().orElse(job.lastSeq() + 1);
        return new ReplayCandidates<>(
            found.candidates(), 0, 0, seq, seq - job.cursor().seq(), open.isEmpty());
      }
      Position first = open.isEmpty() ? FINISHED : open.getFirst();
      int sink = open.isEmpty() ? next.size() : next.indexOf(first);
      return new ReplayCandidates<>(
          found.candidates(), sink, first.at(), first.seq(), found.passed(), open.isEmpty());
    }

    /** Records that the step for this result of the scan is durable, and what it requeued. */
    public void committed(ReplayCandidates<?> found, long moved) {
      if (canDiffer(job)) {
        stored = job.after(ofWholeJob(found).step(moved), false).cursor();
        positions = after(found);
      }
    }

    private List<Position> after(ReplayCandidates<?> found) {
      List<Position> next = new ArrayList<>(positions);
      Position reached = found.last() ? FINISHED : new Position(found.at(), found.seq(), false);
      served.forEach(sink -> next.set(sink, reached));
      return next;
    }
  }
}
