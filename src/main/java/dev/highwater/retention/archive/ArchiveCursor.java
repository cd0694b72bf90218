package dev.highwater.retention.archive;

import dev.highwater.hook.Hook;
import dev.highwater.hook.SourceRef;
import dev.highwater.retention.objectstore.ColdObjectException;
import dev.highwater.store.encryption.Keyring;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the archived hooks of one source and time range in arrival order, skipping
 * duplicates. Holds one segment in memory and reads only the header of those that cannot match. Not
 * thread-safe.
 *
 * <p>In a cluster it reads one location after another, and can return an id more than once.
 */
public final class ArchiveCursor {

  private final Keyring keyring;
  private final SourceRef source;
  private final long from;
  private final long to;
  private final Deque<LocatedSegment> segments;
  private final String missing;
  private SegmentReader.@Nullable HookIterator hooks;
  private ArchivePosition position;
  private long scanned;
  private long largestSegment;

  ArchiveCursor(
      List<LocatedSegment> segments,
      String missing,
      Keyring keyring,
      SourceRef source,
      long from,
      long to,
      ArchivePosition position) {
    this.missing = missing;
    this.keyring = keyring;
    this.source = source;
    this.from = from;
    this.to = to;
    this.position = position;
    this.segments = new ArrayDeque<>(segments);
  }

  /** The result of advancing once. */
  public sealed interface Step {}

  /** A matching hook. */
  public record Found(Hook hook) implements Step {}

  /** Hooks that do not match were skipped. */
  public record Skipped() implements Step {}

  /** The end of the archive. */
  public record End() implements Step {}

  /**
   * Advances by one hook, or past a segment without matches.
   *
   * @throws UnreadableSegmentException if a segment is corrupt or in cold storage
   * @throws IOException on a transient failure; calling again resumes
   */
  public Step next() throws IOException {
    LocatedSegment segment = segments.peek();
    if (segment == null) {
      return new End();
    }
    SegmentReader.HookIterator open = hooks;
    if (open == null) {
      if (position.isAfter(segment.generation(), segment.name().last())) {
        segments.remove();
        return new Skipped();
      }
      try (SegmentReader stored = SegmentReader.open(segment.objects(), segment.name())) {
        if (!stored.index().has(source)) {
          scanned += segment.name().hooks();
          finishSegment(segment);
          return new Skipped();
        }
        open = stored.hooks(keyring);
        hooks = open;
        largestSegment = Math.max(largestSegment, stored.index().length());
      } catch (ColdObjectException e) {
        throw new UnreadableSegmentException(
            e.getMessage()
                + ". A replay opens every segment of its period, whatever its sources: restore"
                + " them all, or replay a later period",
            e);
      }
    }
    Hook hook = open.next();
    if (hook == null) {
      finishSegment(segment);
      return new Skipped();
    }
    if (position.isAfter(segment.generation(), hook.seq())) {
      return new Skipped();
    }
    position = new ArchivePosition(segment.generation(), hook.seq() + 1);
    scanned++;
    boolean wanted =
        hook.content().source().equals(source) && hook.content().arrivedWithin(from, to);
    return wanted ? new Found(hook) : new Skipped();
  }

  private void finishSegment(LocatedSegment segment) {
    position = new ArchivePosition(segment.generation(), segment.name().last() + 1);
    hooks = null;
    segments.remove();
  }

  /** Says which parts of the time range the archive lacks; empty if none. */
  public String missing() {
    return missing;
  }

  /** The bytes of the largest segment that it has held. */
  public long largestSegment() {
    return largestSegment;
  }

  /** The position after the last hook scanned. */
  public ArchivePosition position() {
    return position;
  }

  /** The number of hooks scanned, matching or not. */
  public long scanned() {
    return scanned;
  }
}
