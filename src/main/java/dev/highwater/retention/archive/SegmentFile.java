package dev.highwater.retention.archive;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the data of one downloaded segment on disk, so that neither a slow download nor a slow
 * replay holds memory. The file loses its name as it is opened, so a crash leaves no data behind.
 * Any thread may close it, which also ends a download.
 */
final class SegmentFile implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SegmentFile.class);

  private final Space space;
  private @Nullable FileChannel channel;
  private boolean closed;

  /**
   * Where such files go.
   *
   * @param headroom the bytes that can be written there before the node refuses hooks
   */
  record Space(Path directory, LongSupplier headroom) {}

  SegmentFile(Space space) {
    this.space = space;
  }

  /**
   * Replaces the content. The stream must not be closed.
   *
   * @throws IOException if that many bytes would take space that new hooks need
   */
  synchronized OutputStream write(long bytes) throws IOException {
    clear();
    if (closed) {
      throw new ClosedChannelException();
    }
    if (bytes > space.headroom().getAsLong()) {
      throw new IOException(
          "%s has no room for a segment of %,d bytes".formatted(space.directory(), bytes));
    }
    Path file = space.directory().resolve("segment-" + UUID.randomUUID() + ".tmp");
    channel = FileChannel.open(file, CREATE_NEW, READ, WRITE, DELETE_ON_CLOSE);
    return Channels.newOutputStream(channel);
  }

  /** Reads from the start, which ends earlier reads. The stream must not be closed. */
  synchronized InputStream read() throws IOException {
    if (channel == null) {
      throw new ClosedChannelException();
    }
    return Channels.newInputStream(channel.position(0));
  }

  synchronized boolean takesSpace() {
    return channel != null;
  }

  /** Frees the disk space. */
  synchronized void clear() {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      log.warn("Cannot close a downloaded archive segment: {}", e.getMessage());
    }
    channel = null;
  }

  @Override
  public synchronized void close() {
    closed = true;
    clear();
  }
}
