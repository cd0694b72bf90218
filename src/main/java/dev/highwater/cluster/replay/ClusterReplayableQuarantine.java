package dev.highwater.cluster.replay;

import dev.highwater.cluster.quarantine.ClusterQuarantineService;
import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.SourceRef;
import dev.highwater.quarantine.QuarantineService.Requirement;
import dev.highwater.quarantine.ReleaseEligibility;
import dev.highwater.replay.job.ReplayableQuarantine;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.QuarantineKeyCodec.QuarantineRow;
import java.util.List;

/** Reads quarantine entries for a replay from the database. */
record ClusterReplayableQuarantine(ClusterQuarantineService quarantine)
    implements ReplayableQuarantine {

  @Override
  public List<QuarantineRow> rows(ReplayJob job, int limit) throws StoreException {
    return quarantine.oldest(
        job.source(), job.from(), job.to(), job.cursor().seq(), job.lastSeq(), limit);
  }

  @Override
  public long count(SourceRef source, long from, long to, long lastSeq) throws StoreException {
    return quarantine.count(source, from, to, lastSeq);
  }

  @Override
  public ReleaseEligibility checkEligibility(HookId id, Requirement requirement, HookId replay)
      throws StoreException {
    return quarantine.checkEligibility(id, requirement, replay);
  }
}
