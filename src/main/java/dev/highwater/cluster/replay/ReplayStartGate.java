package dev.highwater.cluster.replay;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.ownership.OwnershipCoordinator;
import dev.highwater.cluster.status.MissingMemberDetector;
import dev.highwater.cluster.status.UnreplicatedHookQueries;
import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayJob;
import dev.highwater.replay.ReplayStatus;
import dev.highwater.replay.job.ReplayEstimator.Extent;
import dev.highwater.store.StoreException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a job that starts or resumes until the members have uploaded what the database lacks.
 * Uploaded hooks get new seqs, so it then measures the range of a job that has not begun. Owned by
 * the replay thread.
 */
final class ReplayStartGate {
  private static final Logger log = LoggerFactory.getLogger(ReplayStartGate.class);

  /** An upload that is stuck must not rule out every replay. */
  static final Duration MAX_WAIT_FOR_PEERS = Duration.ofMinutes(5);

  private static final int MAX_NAMED = 5;

  private final Database database;
  private final ClusterReplayService replays;
  private final OwnershipCoordinator ownership;
  private final MissingMemberDetector missing;
  private final Set<HookId> admitted = new HashSet<>();
  private final Map<HookId, Long> waitingSince = new HashMap<>();

  ReplayStartGate(
      Database database,
      ClusterReplayService replays,
      OwnershipCoordinator ownership,
      MissingMemberDetector missing) {
    this.database = database;
    this.replays = replays;
    this.ownership = ownership;
    this.missing = missing;
  }

  void retainJobs(Collection<HookId> own) {
    admitted.retainAll(own);
    replays.retainFinalNotes(own);
    waitingSince.keySet().retainAll(own);
  }

  /** Returns the job as it may take a step, or null if it must wait. */
  @Nullable ReplayStatus admit(ReplayStatus status) throws StoreException {
    ReplayJob job = status.job();
    if (job.kind() == ReplayJob.Kind.ARCHIVED || admitted.contains(job.id())) {
      return status;
    }
    // The first check spares a waiting job the second's write.
    if (ownership.awaitsUploads() || !ownership.isDatabaseComplete() || waitsForPeers(job.id())) {
      boolean isNoteStale =
          job.note().isEmpty() || (job.hasWaitingNote() && job.refusingSinks().isEmpty());
      if (isNoteStale && !job.note().equals(ReplayJob.WAITING_FOR_UPLOADS)) {
        var _ = replays.commitStep(job, _ -> job.withNote(ReplayJob.WAITING_FOR_UPLOADS));
      }
      return null;
    }
    noteAbsentHooks(job.id());
    ReplayJob ready = job.note().equals(ReplayJob.WAITING_FOR_UPLOADS) ? job.withNote("") : job;
    boolean hasBegun = job.cursor().passed() > 0 || !job.progress().isEmpty();
    // A search stays with what its preview found.
    ReplayJob next = hasBegun || job.choice().search() != null ? ready : remeasured(ready);
    if (!next.equals(job) && !replays.commitStep(job, _ -> next)) {
      return null;
    }
    admitted.add(job.id());
    return new ReplayStatus(next, status.tally());
  }

  /** For the uploads that this node does not await itself, as those of a peer that returns late. */
  private boolean waitsForPeers(HookId job) throws StoreException {
    long now = System.nanoTime();
    return !database.transaction(UnreplicatedHookQueries::uploadingMembers).isEmpty()
        && now - waitingSince.computeIfAbsent(job, _ -> now) < MAX_WAIT_FOR_PEERS.toNanos();
  }

  /** Otherwise a job that stopped waiting would look complete. */
  private void noteAbsentHooks(HookId job) throws StoreException {
    Set<String> late = new TreeSet<>(missing.currentNames());
    late.addAll(database.transaction(UnreplicatedHookQueries::uploadingMembers));
    late.addAll(database.transaction(UnreplicatedHookQueries::unreconciledFormerMembers));
    if (!late.isEmpty()) {
      String names =
          late.stream()
              .limit(MAX_NAMED)
              .collect(Collectors.joining(", ", "", late.size() > MAX_NAMED ? " and others" : ""));
      log.warn("Replay {} goes on without the hooks that {} have yet to upload", job, late);
      replays.noteWhenDone(
          job, "it may have missed hooks that these members had yet to upload: " + names);
    }
  }

  private ReplayJob remeasured(ReplayJob job) throws StoreException {
    try {
      Extent extent = replays.estimate(job.kind(), job.source(), job.sinks(), job.from(), job.to());
      return extent.lastSeq() > job.lastSeq() || extent.total() > job.total()
          ? job.withRange(extent.firstSeq(), extent.lastSeq(), extent.total())
          : job;
    } catch (IOException e) {
      throw new IllegalStateException("only the estimate of an archive reads files", e);
    }
  }
}
