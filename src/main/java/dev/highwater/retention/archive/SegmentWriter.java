package dev.highwater.retention.archive;

import dev.highwater.config.HeapShares;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.queue.WriterService;
import dev.highwater.retention.archive.SegmentBuilder.Segment;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.TransferBandwidthLimiter;
import dev.highwater.retention.objectstore.UploadContent;
import dev.highwater.store.CorruptionTolerantHookCursor;
import dev.highwater.store.HookReader;
import dev.highwater.store.ReadBudget;
import dev.highwater.store.RowKind;
import dev.highwater.store.StorageEngine.Direction;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.ValuePrefix;
import dev.highwater.store.codec.ArchivePositionValue;
import dev.highwater.store.codec.HookCodec;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.MetadataKeyCodec;
import dev.highwater.store.codec.SplitValue;
import dev.highwater.store.codec.UnreadableValueException;
import dev.highwater.store.encryption.Keyring;
import dev.highwater.store.encryption.RowCipher;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds and uploads archive segments one at a time. Not thread-safe.
 *
 * <p>It reads hooks up to the durable mark and uploads a segment once it is large or old enough.
 * Only after the upload is confirmed and the position is stored may retention delete those hooks.
 *
 * <p>A crash during the upload leaves no segment. After a crash between upload and position, the
 * next segment starts at the same seq and readers skip the duplicates.
 */
final class SegmentWriter {
  private static final Logger log = LoggerFactory.getLogger(SegmentWriter.class);

  private static final int MAX_ROWS_PER_READ = 1_000;

  private static final long MAX_BYTES_PER_READ = 4L * 1024 * 1024;

  /** Roughly bounds the restored hooks per segment, whose ids are held in memory. */
  static final int MAX_SKIPPED = 5_000;

  /** A low disk can last for days, and every segment takes heap in a listing. */
  static final Duration LOW_SPACE_AGE = Duration.ofMinutes(1);

  private final ArchiveProperties settings;
  private final Store store;
  private final WriteQueueStatusReader queue;
  private final WriterService writer;
  private final ObjectStore objects;
  private final TransferBandwidthLimiter throttle;

  private long generation;
  private ArchivePositionValue position;

  /** The next seq to read. */
  private long next;

  private SegmentBuilder builder;
  private final List<HookId> skipped = new ArrayList<>();

  /** The segment awaiting upload; nothing is read while there is one. */
  private @Nullable Segment sealedSegment;

  private boolean uploaded;

  /** Checked before each upload. */
  @FunctionalInterface
  interface OwnershipCheck {
    void orThrow() throws IOException;
  }

  SegmentWriter(
      ArchiveProperties settings,
      Store store,
      WriteQueueStatusReader queue,
      WriterService writer,
      ObjectStore objects,
      TransferBandwidthLimiter throttle,
      ArchivePositionValue position) {
    this.settings = settings;
    this.store = store;
    this.queue = queue;
    this.writer = writer;
    this.objects = objects;
    this.throttle = throttle;
    this.position = position;
    this.next = position.upTo() + 1;
    this.builder = new SegmentBuilder(next);
  }

  /** Sets the generation. Call before the first upload. */
  void setGeneration(long number) {
    generation = number;
  }

  /** The durable archive position. */
  ArchivePositionValue position() {
    return position;
  }

  /** The timestamp of the oldest buffered hook; null if there is none. */
  @Nullable Long waitingSince() {

    return builder.isEmpty() ? null : builder.from();
  }

  /** The seq up to which hooks are archived or buffered. */
  long seenUpTo() {
    return next - 1;
  }

  /**
   * Reads newly durable hooks and uploads a segment if one is due.
   *
   * @return the uploaded segment, or null
   * @throws IOException if the upload fails; the next call retries it
   * @throws StoreException if hooks cannot be read
   */
  @Nullable SegmentHeader uploadIfDue(OwnershipCheck stillOwner)
      throws IOException, StoreException, InterruptedException {
    Segment segment = sealedSegment;
    if (segment == null) {
      collect();
      if (!isDue()) {
        return null;
      }
      segment = builder.seal(generation, next - 1, keyHistory());
      sealedSegment = segment;
      uploaded = false;
    }
    if (!uploaded) {
      stillOwner.orThrow();
      upload(segment);
      uploaded = true;
    }
    long last = segment.index().last();
    long start =
        position.upTo() == 0 ? Math.min(oldestStored(0, last), last) : ArchiveStart.UNKNOWN;
    savePosition(new ArchivePositionValue(position.archive(), last), skipped, start);
    sealedSegment = null;
    startSegment();
    return segment.index();
  }

  private void startSegment() {
    SegmentBuilder finished = builder;
    builder = new SegmentBuilder(next);
    skipped.clear();
    finished.free();
  }

  /**
   * Due early on a nearly full disk, to free space, and during a drain, as the node is going away.
   */
  private boolean isDue() {
    long age = queue.stamp() - builder.from();
    return !builder.isEmpty()
        && (isFull()
            || !store.hasFreeSpace()
            || (store.isLowOnSpace() && age >= LOW_SPACE_AGE.toMillis())
            || queue.status().drain() != null
            || age >= settings.segmentAge().toMillis());
  }

  private byte @Nullable [] keyHistory() throws StoreException {
    if (!store.keyring().isEnabled()) {
      return null;
    }
    try (StoreHandle handle = store.acquire()) {
      return handle.get(RowKind.MARKER, MetadataKeyCodec.keyHistory());
    }
  }

  private boolean isFull() {
    return builder.size() >= settings.segmentSizeWithin(HeapShares.PROCESS.heapBytes()).toBytes()
        || skipped.size() >= MAX_SKIPPED;
  }

  /** Reads durable hooks until the segment is full. */
  void collect() throws StoreException {
    while (sealedSegment == null && !isFull()) {
      // Read the mark before the hooks: rows up to it can never be rolled back.
      long durable = queue.marks().durableSeq();
      if (next > durable || !ReadBudget.PROCESS.inBackground(() -> read(durable))) {
        return;
      }
    }
  }

  /** Reads some hooks. Returns whether there may be more. */
  private boolean read(long durable) throws StoreException {
    long bytes = 0;
    try (StoreHandle handle = store.acquire()) {
      boolean anyRestored = anyRestored(handle);

      try (var cursor =
          new CorruptionTolerantHookCursor(handle, next, durable + 1, Direction.FORWARD)) {
        for (int rows = 0; rows < MAX_ROWS_PER_READ && bytes < MAX_BYTES_PER_READ; rows++) {
          if (!cursor.next()) {
            next = durable + 1;
            return false;
          }
          ValuePrefix row = cursor.skipValue();
          bytes += row.length();
          add(handle, HookKeyCodec.seqOfHook(cursor.key()), row, anyRestored);
        }
      }
    }
    return true;
  }

  private void add(StoreHandle handle, long seq, ValuePrefix prefix, boolean anyRestored)
      throws StoreException {
    try {
      Hook hook =
          prefix.isWhole() ? HookCodec.decode(seq, prefix.bytes()) : HookReader.hook(handle, seq);
      if (hook == null) {
        // It was erased meanwhile.
        next = seq + 1;
        return;
      }
      HookId id = hook.content().id();
      if (anyRestored && handle.get(RowKind.RESTORED, HookKeyCodec.restored(id)) != null) {
        builder.cover(hook.at());
        skipped.add(id);
      } else {
        Keyring keys = store.keyring();
        SplitValue row =
            prefix.isWhole() ? SplitValue.whole(prefix.bytes()) : HookCodec.encodeSplit(hook);
        builder.add(
            hook,
            keys.isEnabled()
                ? RowCipher.encryptHook(keys.newest(), HookKeyCodec.hook(seq), row)
                : row);
      }
    } catch (UnreadableValueException e) {
      log.error("Archive skipped corrupt hook {}", seq, e);
    }
    next = seq + 1;
  }

  private static boolean anyRestored(StoreHandle handle) throws StoreException {
    return handle.rows(RowKind.RESTORED).firstKey() != null;
  }

  private void upload(Segment segment) throws IOException {
    SegmentName name = segment.index().name();
    if (!objects.putIfAbsent(
        name.toString(), new UploadContent(segment.length(), segment::open).throttled(throttle))) {
      // Uploaded before a crash, or the response was lost. Accept it only if it verifies.
      try (var existing = SegmentReader.open(objects, name)) {
        existing.copyVerified(OutputStream.nullOutputStream(), store.keyring());
      }
    }
  }

  /** After an unexpected failure the buffer may hold half a hook, so its hooks are read again. */
  void discardUnsealed() {
    if (sealedSegment == null) {
      next = position.upTo() + 1;
      startSegment();
    }
  }

  /**
   * Moves the position back to before the oldest stored hook, and returns it. That is 0 only if the
   * first archived hook is still stored, because a replay must tell that deleted ones are missing.
   * Call before the first upload.
   */
  long rewindToOldest() throws IOException, StoreException, InterruptedException {
    long oldest = oldestStored(0, position.upTo());
    long upTo;
    try (StoreHandle handle = store.acquire()) {
      upTo = oldest <= ArchiveStart.read(handle) ? 0 : oldest - 1;
    }
    return rewindTo(upTo);
  }

  /**
   * Moves the position back to the end of that segment, and returns it. If the segment's own hooks
   * are no longer all stored, later ones may be gone too, so a gap remains up to the next stored
   * hook. Call before the first upload.
   */
  long rewindToEndOf(SegmentName segment) throws IOException, StoreException, InterruptedException {
    long stored = 0;
    try (StoreHandle handle = store.acquire();
        var cursor =
            new CorruptionTolerantHookCursor(
                handle, segment.first(), segment.last() + 1, Direction.FORWARD)) {
      while (cursor.next()) {
        stored++;
      }
    }
    return rewindTo(
        stored >= Math.max(1, segment.hooks())
            ? segment.last()
            : oldestStored(segment.last() + 1, position.upTo()) - 1);
  }

  private long rewindTo(long upTo) throws IOException, InterruptedException {
    savePosition(new ArchivePositionValue(position.archive(), upTo));
    discardUnsealed();
    return upTo;
  }

  /** The seq of the oldest stored hook in that range, or else the next seq. */
  private long oldestStored(long from, long upTo) throws StoreException {
    try (StoreHandle handle = store.acquire();
        var cursor = new CorruptionTolerantHookCursor(handle, from, upTo + 1, Direction.FORWARD)) {
      return cursor.next() ? HookKeyCodec.seqOfHook(cursor.key()) : upTo + 1;
    }
  }

  /** Stores a position without a new segment. */
  void savePosition(ArchivePositionValue reached) throws IOException, InterruptedException {
    savePosition(reached, List.of(), ArchiveStart.UNKNOWN);
  }

  private void savePosition(ArchivePositionValue reached, List<HookId> covered, long start)
      throws IOException, InterruptedException {
    writer
        .executeInterruptibly(
            new SaveArchivePositionWriteCommand(reached, List.copyOf(covered), start))
        .orElseThrow(_ -> new IOException("cannot save the archive position in the store"));
    position = reached;
  }
}
