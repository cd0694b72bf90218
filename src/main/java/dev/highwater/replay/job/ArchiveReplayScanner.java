package dev.highwater.replay.job;

import dev.highwater.hook.EnvelopeIds;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.expression.ExpressionInput;
import dev.highwater.hook.filter.FilterSettings;
import dev.highwater.hook.filter.HookFilter;
import dev.highwater.retention.archive.ArchiveCursor;
import dev.highwater.retention.archive.ArchivePosition;
import dev.highwater.retention.archive.ArchiveReader;
import dev.highwater.source.Source;
import dev.highwater.store.ReadBudget;
import dev.highwater.store.StoreException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds archived hooks for one replay job, oldest first, keeping a segment in memory between scans.
 * Not thread-safe.
 */
public final class ArchiveReplayScanner {
  /** Approximate body bytes per scan, after which progress is saved. */
  private static final long MAX_BYTES = 4L * 1024 * 1024;

  private static final Duration MAX_TIME = Duration.ofSeconds(2);

  private final ReplayJob job;
  private final ArchiveReader archive;
  private final ArchiveCursor hooks;
  private final ReplayStorage storage;
  private final HookFilter filter;
  private final ScannedEnvelope envelope = new ScannedEnvelope();

  /**
   * A hook to deliver.
   *
   * @param sinkIds at least one, except for an envelope
   * @param envelope a part's stored envelope. Retention may delete it whenever the store has none
   *     of its parts, so it may have to be restored again with this one
   * @param cursor the scan position after this hook
   */
  public record Item(Hook hook, int[] sinkIds, Hook.@Nullable Content envelope, Progress cursor) {}

  /**
   * A scan position.
   *
   * @param passed hooks examined by this scan
   */
  public record Progress(ArchivePosition position, long passed) {
    /** The step to here, which requeued {@code moved} of the {@code wanted} deliveries. */
    public ReplayJob.Cursor step(long wanted, long moved) {
      return new ReplayJob.Cursor(
          Math.toIntExact(position.generation()), 0, position.seq(), passed, moved, wanted - moved);
    }
  }

  /**
   * The result of a scan.
   *
   * @param last whether the range is exhausted
   * @param note in the last result, what the archive lacks of the range; otherwise empty
   */
  public record Result(List<Item> items, Progress reached, boolean last, String note) {
    long bytes() {
      return items.stream().mapToLong(item -> item.hook().content().body().length).sum();
    }
  }

  /** Starts at the job's cursor. */
  ArchiveReplayScanner(ArchiveReader archive, ReplayStorage storage, ReplayJob job)
      throws IOException {
    this.archive = archive;
    this.storage = storage;
    this.job = job;
    this.hooks = archive.hooks(job.source(), job.from(), job.to(), positionOf(job));
    this.filter = FilterSettings.extractFrom(job.choice().filter()).filter();
  }

  static ArchivePosition positionOf(ReplayJob job) {
    return new ArchivePosition(job.cursor().sink(), job.cursor().seq());
  }

  long largestSegment() {
    return hooks.largestSegment();
  }

  /** Whether this scanner is positioned at the job's cursor. */
  boolean isAt(ReplayJob current) {
    return hooks.position().equals(positionOf(current));
  }

  /**
   * Scans the next hooks.
   *
   * @param limit maximum deliveries; one hook's deliveries are never split
   */
  Result next(Source source, List<StoredHookReplayScanner.Target> targets, int limit)
      throws IOException, StoreException {
    long end = System.nanoTime() + MAX_TIME.toNanos();
    long before = hooks.scanned();
    List<Item> items = new ArrayList<>();
    int deliveries = 0;
    long bytes = 0;
    ArchivePosition start = hooks.position();
    // A slow download must still end in progress, as the job may lose its segment afterwards.
    while (deliveries < limit
        && bytes < MAX_BYTES
        && (System.nanoTime() - end < 0 || hooks.position().equals(start))) {
      switch (hooks.next()) {
        case ArchiveCursor.End exhausted -> {
          return new Result(items, reached(before), true, hooks.missing());
        }
        case ArchiveCursor.Skipped others -> {}
        case ArchiveCursor.Found(Hook hook) -> {
          ReadBudget.requireToParse(hook.content());
          // An envelope comes before its parts, when it is not yet known whether any is wanted.
          boolean isEnvelope = EnvelopeIds.isEnvelope(hook.content().id());
          if (isEnvelope) {
            envelope.set(hook.content().id(), hook.content());
          }
          HookId lacking = envelope.lackingFor(hook.content());
          if (lacking != null) {
            // The job was resumed among a request's parts.
            Hook.Content stored = storage.envelope(lacking);
            envelope.set(lacking, stored != null ? stored : findArchived(lacking, hook));
          }
          int[] sinkIds =
              isEnvelope
                  ? new int[0]
                  : sinksOf(new ExpressionInput(source, hook.content()).with(envelope), targets);
          if (isEnvelope || sinkIds.length > 0) {
            items.add(
                new Item(hook, sinkIds, envelope.contentFor(hook.content()), reached(before)));
            deliveries += sinkIds.length;
            bytes += hook.content().body().length;
          }
        }
      }
    }
    return new Result(items, reached(before), false, "");
  }

  /** Reads an envelope again. It was stored just before the parts of its request. */
  private Hook.@Nullable Content findArchived(HookId id, Hook part) throws IOException {
    long generation = hooks.position().generation();
    var start = new ArchivePosition(generation, Math.max(0, part.seq() - EnvelopeIds.MAX_PARTS));
    ArchiveCursor earlier = archive.hooks(job.source(), job.from(), job.to(), start);
    while (earlier.position().generation() == generation && earlier.position().seq() < part.seq()) {
      switch (earlier.next()) {
        case ArchiveCursor.End exhausted -> {
          return null;
        }
        case ArchiveCursor.Skipped others -> {}
        case ArchiveCursor.Found(Hook hook) -> {
          if (hook.content().id().equals(id)) {
            return hook.content();
          }
        }
      }
    }
    return null;
  }

  private Progress reached(long before) {
    return new Progress(hooks.position(), hooks.scanned() - before);
  }

  private int[] sinksOf(ExpressionInput hook, List<StoredHookReplayScanner.Target> targets) {
    if (!filter.matchesWithoutFailure(hook)) {
      return new int[0];
    }
    return targets.stream()
        .filter(target -> target.filter().matches(hook))
        .mapToInt(StoredHookReplayScanner.Target::sinkId)
        .toArray();
  }

  @Override
  public String toString() {
    return "the archive for " + job;
  }
}
