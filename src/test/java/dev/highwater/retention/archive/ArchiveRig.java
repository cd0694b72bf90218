package dev.highwater.retention.archive;

import dev.highwater.hook.Hook;
import dev.highwater.hook.SourceRef;
import dev.highwater.net.OutboundProxy;
import dev.highwater.queue.WritePathRig;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.S3Properties;
import dev.highwater.retention.objectstore.StorageLocation;
import dev.highwater.retention.objectstore.TransferBandwidthLimiter;
import dev.highwater.store.StoreException;
import dev.highwater.store.encryption.Keyring;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.unit.DataSize;

/** Helpers for a directory archive over a test-controlled write path. */
public final class ArchiveRig {
  static final S3Properties NO_S3 = S3Properties.DEFAULTS;

  private ArchiveRig() {}

  /** Segments of one second or 64 KB. */
  static ArchiveProperties settings(Path folder) {
    return new ArchiveProperties(
        folder.toString(), DataSize.ofKilobytes(64), Duration.ofSeconds(1), true, NO_S3);
  }

  /** A segment writer that resumes at the stored position. */
  static SegmentWriter segmentWriter(
      WritePathRig path, ObjectStore objects, ArchiveProperties settings) throws StoreException {
    var segmentWriter =
        new SegmentWriter(
            settings,
            path.store,
            path.inspector,
            path.writer,
            objects,
            new TransferBandwidthLimiter(1L << 30, () -> {}),
            ArchiveConfiguration.position(path.store));
    segmentWriter.setGeneration(1);
    return segmentWriter;
  }

  /** Puts everything that is durable into the archive of that directory. */
  public static void archive(WritePathRig path) {
    path.advance(Duration.ofSeconds(2));
    try (ObjectStore objects = location(path.directory()).open(NO_S3, OutboundProxy.NONE)) {
      SegmentWriter segmentWriter = segmentWriter(path, objects, settings(path.directory()));
      while (segmentWriter.uploadIfDue(() -> {}) != null) {
        path.advance(Duration.ofSeconds(2));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (StoreException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The archive of that directory, for reading. */
  public static ArchiveReader archive(Path directory) {
    return archive(directory, () -> Long.MAX_VALUE);
  }

  /** The same on a disk with that many bytes to spare. */
  public static ArchiveReader archive(Path directory, LongSupplier headroom) {
    return reader(location(directory), NO_S3, new SegmentFile.Space(directory, headroom));
  }

  /** A reader that downloads into that directory. */
  static ArchiveReader reader(StorageLocation location, S3Properties s3, Path directory) {
    return reader(location, s3, new SegmentFile.Space(directory, () -> Long.MAX_VALUE));
  }

  private static ArchiveReader reader(
      StorageLocation location, S3Properties s3, SegmentFile.Space space) {
    return new ArchiveReader(
        location,
        s3,
        OutboundProxy.NONE,
        Keyring.NONE,
        ArchiveLocations.only(location),
        space,
        () -> Long.MAX_VALUE);
  }

  /** Empties the archive of that directory, and fills it again as a starting node would. */
  public static void startOver(WritePathRig path) throws Exception {
    FileSystemUtils.deleteRecursively(path.directory().resolve("archive"));
    try (ObjectStore objects = location(path.directory()).open(NO_S3, OutboundProxy.NONE)) {
      segmentWriter(path, objects, settings(path.directory())).rewindToOldest();
    }
    archive(path);
  }

  /** Stores the archive position, as a node does before its first hook. That takes a seq. */
  public static void start(WritePathRig path) throws Exception {
    try (ObjectStore objects = location(path.directory()).open(NO_S3, OutboundProxy.NONE)) {
      SegmentWriter writer = segmentWriter(path, objects, settings(path.directory()));
      writer.savePosition(writer.position());
    }
  }

  private static StorageLocation location(Path directory) {
    Path folder = directory.resolve("archive");
    try {
      return new StorageLocation.Directory(Files.createDirectories(folder));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The bodies that are found, in their order. */
  static List<String> bodies(ArchiveReader archive, SourceRef source, long from, long to)
      throws IOException {
    return bodies(archive.hooks(source, from, to, ArchivePosition.BEGINNING));
  }

  /** The same for a cursor, which is then closed. */
  static List<String> bodies(ArchiveCursor hooks) throws IOException {
    List<String> bodies = new ArrayList<>();
    try (hooks) {
      while (true) {
        switch (hooks.next()) {
          case ArchiveCursor.End end -> {
            return bodies;
          }
          case ArchiveCursor.Skipped others -> {}
          case ArchiveCursor.Found(Hook hook) ->
              bodies.add(new String(hook.content().body(), StandardCharsets.UTF_8));
        }
      }
    }
  }
}
