package dev.highwater.retention.archive;

import dev.highwater.hook.Hook;
import dev.highwater.hook.SourceRef;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.store.encryption.Keyring;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the archived hooks of one source and time range in arrival order, skipping
 * duplicates. Holds one segment in memory and downloads only those that can match. Not thread-safe.
 */
public final class ArchiveCursor {
  private final ObjectStore objects;
  private final Keyring keyring;
  private final SourceRef source;
  private final long from;
  private final long to;
  private final Deque<SegmentName> segments;
  private SegmentReader.@Nullable HookIterator hooks;
  private ArchivePosition position;
  private long scanned;

  ArchiveCursor(
      ObjectStore objects,
      Keyring keyring,
      SourceRef source,
      long from,
      long to,
      ArchivePosition position)
      throws IOException {
    this.objects = objects;
    this.keyring = keyring;
    this.source = source;
    this.from = from;
    this.to = to;
    this.position = position;
    this.segments = new ArrayDeque<>();
    SegmentName.list(objects).stream()
        .filter(name -> name.overlaps(from, to))
        .forEach(segments::add);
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
   * @throws CorruptSegmentException if a segment is corrupt
   * @throws IOException on a transient failure; calling again resumes
   */
  public Step next() throws IOException {
    SegmentName segment = segments.peek();
    if (segment == null) {
      return new End();
    }
    SegmentReader.HookIterator open = hooks;
    if (open == null) {
      if (position.isAfter(segment)) {
        segments.remove();
        return new Skipped();
      }
      try (SegmentReader stored = SegmentReader.open(objects, segment)) {
        if (!stored.index().has(source)) {
          scanned += segment.hooks();
          finishSegment(segment);
          return new Skipped();
        }
        open = stored.hooks(keyring);
        hooks = open;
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
    boolean wanted = hook.content().source().equals(source) && hook.at() >= from && hook.at() <= to;
    return wanted ? new Found(hook) : new Skipped();
  }

  private void finishSegment(SegmentName segment) {
    position = new ArchivePosition(segment.generation(), segment.last() + 1);
    hooks = null;
    segments.remove();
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
