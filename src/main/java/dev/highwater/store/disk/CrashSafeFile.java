package dev.highwater.store.disk;

import dev.highwater.store.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A small file that is updated atomically in place, so it stays writable on a full disk. It has two
 * 4 KiB slots; a write overwrites and fsyncs the older one, so a crash leaves the other intact.
 * Thread-safe.
 *
 * <pre>
 * slot   magic(4) "HWS1"  writeCount(8)  length(4)  payload  CRC-32C of all of that(4)
 * </pre>
 *
 * <p>A file without a valid slot is reported as corrupt, never as absent.
 */
public final class CrashSafeFile {
  /** The longest payload, in bytes. */
  public static final int MAX_PAYLOAD = 256;

  private static final int SLOT = 4096;
  private static final int MAGIC = 0x48575331;
  private static final int OVERHEAD = 4 + 8 + 4 + 4;

  private final Path file;
  private @Nullable Slot newest;
  private boolean known;

  private record Slot(int index, long writeCount, byte[] payload) {}

  public CrashSafeFile(Path file) {
    this.file = file;
  }

  /**
   * The newest payload, or null if there is no file.
   *
   * @throws StoreException if the file is damaged or cannot be read; the message names it
   */
  public synchronized byte @Nullable [] read() throws StoreException {
    var slot = readNewest();
    newest = slot;
    known = true;
    if (slot != null) {
      syncIfPossible();
    }
    return slot == null ? null : slot.payload().clone();
  }

  /**
   * Durably replaces the payload. Only creating the file needs free space.
   *
   * @throws StoreException if the write fails, after which {@link #read} returns the old or the new
   *     payload; or if the file is corrupt, which must not go unnoticed
   */
  public synchronized void write(byte[] payload) throws StoreException {
    if (payload.length > MAX_PAYLOAD) {
      throw new IllegalArgumentException(
          "a payload has at most " + MAX_PAYLOAD + " bytes, not " + payload.length);
    }
    if (!known) {
      read();
    }
    var before = newest;
    try {
      if (before == null) {
        var first = new Slot(0, 1, payload.clone());
        create(first);
        newest = first;
      } else {
        var next = new Slot(1 - before.index(), before.writeCount() + 1, payload.clone());
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
          writeFully(channel, encode(next), (long) next.index() * SLOT);
          channel.force(false);
        }
        newest = next;
      }
    } catch (IOException e) {
      throw new StoreException("cannot write " + file + ": " + e, e);
    }
  }

  /** Durably deletes the file, even if it is corrupt. */
  public synchronized void delete() throws StoreException {
    try {
      newest = null;
      known = true;
      if (Files.deleteIfExists(file)) {
        syncDirectoryOf(file);
      }
    } catch (IOException e) {
      throw new StoreException("cannot delete " + file + ": " + e, e);
    }
  }

  /** A killed process may have left the newest slot unsynced, and the next write relies on it. */
  private void syncIfPossible() {
    try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
      channel.force(false);
    } catch (IOException _) {
      // The payload was read, and a write reports a failing disk.
    }
  }

  private void create(Slot first) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    try (var channel =
        FileChannel.open(
            temporary,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      writeFully(channel, encode(first), 0);
      writeFully(channel, ByteBuffer.allocate(SLOT), SLOT);
      channel.force(true);
    }
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    syncDirectoryOf(file);
  }

  static void syncDirectoryOf(Path file) throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    if (directory != null) {
      try (var channel = FileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      } catch (IOException e) {
        throw new IOException("cannot fsync the directory " + directory + ": " + e, e);
      }
    }
  }

  private @Nullable Slot readNewest() throws StoreException {
    byte[] content;
    try (var in = Files.newInputStream(file)) {
      content = in.readNBytes(2 * SLOT);
    } catch (NoSuchFileException e) {
      return null;
    } catch (IOException e) {
      throw new StoreException("cannot read " + file + ": " + e, e);
    }
    var first = decode(content, 0);
    var second = decode(content, 1);
    if (first == null && second == null) {
      throw new StoreException(file + " is damaged: neither of its slots is valid");
    }
    if (first == null || second == null) {
      return first == null ? second : first;
    }
    return first.writeCount() > second.writeCount() ? first : second;
  }

  private static ByteBuffer encode(Slot slot) {
    var buffer = ByteBuffer.allocate(SLOT);
    buffer.putInt(MAGIC).putLong(slot.writeCount()).putInt(slot.payload().length);
    buffer.put(slot.payload());
    buffer.putInt(crc(buffer.array(), 0, buffer.position()));
    return buffer.rewind();
  }

  private static @Nullable Slot decode(byte[] content, int index) {
    int at = index * SLOT;
    if (content.length < at + SLOT) {
      return null;
    }
    var buffer = ByteBuffer.wrap(content, at, SLOT);
    int magic = buffer.getInt();
    long writeCount = buffer.getLong();
    int length = buffer.getInt();
    if (magic != MAGIC || length < 0 || length > SLOT - OVERHEAD) {
      return null;
    }
    byte[] payload = new byte[length];
    buffer.get(payload);
    int expected = crc(content, at, buffer.position() - at);
    return buffer.getInt() == expected ? new Slot(index, writeCount, payload) : null;
  }

  private static int crc(byte[] bytes, int from, int length) {
    var crc = new CRC32C();
    crc.update(bytes, from, length);
    return (int) crc.getValue();
  }

  private static void writeFully(FileChannel channel, ByteBuffer buffer, long at)
      throws IOException {
    long position = at;
    while (buffer.hasRemaining()) {
      position += channel.write(buffer, position);
    }
  }
}
