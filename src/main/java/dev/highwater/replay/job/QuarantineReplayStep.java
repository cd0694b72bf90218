package dev.highwater.replay.job;

import dev.highwater.hook.ReplayJob;
import dev.highwater.quarantine.QuarantineReleaseOutcome;
import dev.highwater.quarantine.QuarantineReleaseWriteCommand;
import dev.highwater.queue.command.Decision;
import dev.highwater.queue.command.StaleReadDetector;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Releases at most one quarantine entry and advances the job's cursor past it and any skipped
 * entries.
 */
final class QuarantineReplayStep extends ChainedReplayStep {
  private final StaleReadDetector detector;
  private final @Nullable QuarantineReleaseWriteCommand release;
  private final long skipped;
  private final long seq;

  /**
   * Creates a step.
   *
   * @param release null if nothing is released
   * @param skipped the number of entries skipped
   * @param seq the job's position after this step
   */
  QuarantineReplayStep(
      ReplayJob job,
      @Nullable QuarantineReplayStep before,
      StaleReadDetector detector,
      @Nullable QuarantineReleaseWriteCommand release,
      long skipped,
      long seq,
      boolean last) {
    super(job, before, last);
    this.detector = detector;
    this.release = release;
    this.skipped = skipped;
    this.seq = seq;
  }

  @Override
  public long bytes() {
    return ESTIMATED_BYTES + (release == null ? 0 : release.bytes());
  }

  @Override
  Decision<Optional<Progress>> decideFrom(ReplayJob previous, StoreHandle view, long at)
      throws StoreException {
    if (!detector.isValid()) {
      return Decision.reject(Optional.empty());
    }
    List<Change> changes = new ArrayList<>();
    long moved = 0;
    long dropped = 0;
    if (release != null) {
      Decision<QuarantineReleaseOutcome> released = release.decide(view, at);
      if (released.rejected()) {
        return Decision.reject(Optional.empty());
      }
      changes.addAll(released.changes());
      // A duplicate leaves quarantine without being delivered.
      if (released.result() instanceof QuarantineReleaseOutcome.Released) {
        moved = release.deliveries();
      } else if (released.result() instanceof QuarantineReleaseOutcome.Handshake) {
        dropped = 1;
      }
    }
    long passed = skipped + (release == null ? 0 : 1);
    ReplayJob advanced =
        advance(previous, new ReplayJob.Cursor(0, 0, seq, passed, moved, skipped + dropped));
    changes.add(ReplayStep.storing(advanced));
    return Decision.write(changes, Optional.of(new Progress(advanced, List.of())))
        .withHooks(release == null ? null : release.incoming());
  }

  @Nullable QuarantineReleaseWriteCommand release() {
    return release;
  }
}
