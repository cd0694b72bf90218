package dev.highwater.retention.archive;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.highwater.hook.Hook;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.Sha256;
import dev.highwater.store.ReadBudget;
import dev.highwater.store.codec.HookCodec;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.SplitValue;
import dev.highwater.store.codec.UnreadableValueException;
import dev.highwater.store.encryption.Keyring;
import dev.highwater.store.encryption.MissingKeyException;
import dev.highwater.store.encryption.RowCipher;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads one stored segment: first its index, then on demand its data, which is verified in full
 * before any hook is returned. Not thread-safe.
 */
final class SegmentReader implements AutoCloseable {
  private static final int PIECE_BYTES = 64 * 1024;

  private static final int MAX_INDEX_BYTES = 64 * 1024 * 1024;
  private static final int SHA256_HEX_LENGTH = 64;

  private final SegmentName name;
  private final ObjectStore objects;
  private final InputStream in;
  private final SegmentHeader index;

  private SegmentReader(
      SegmentName name, ObjectStore objects, InputStream in, SegmentHeader index) {
    this.name = name;
    this.objects = objects;
    this.in = in;
    this.index = index;
  }

  /**
   * Opens a segment and reads its index.
   *
   * @throws UnreadableSegmentException if the index is corrupt or has another format
   * @throws IOException on a transient failure
   */
  static SegmentReader open(ObjectStore objects, SegmentName name) throws IOException {
    InputStream in = new BufferedInputStream(objects.get(name.toString()));
    boolean opened = false;
    try {
      String sum = new String(line(in, SHA256_HEX_LENGTH), US_ASCII);
      SegmentHeader index = SegmentHeader.decode(sum, line(in, MAX_INDEX_BYTES));
      if (!index.name().equals(name)) {
        throw new UnreadableValueException("contains the data of " + index.name());
      }
      opened = true;
      return new SegmentReader(name, objects, in, index);
    } catch (UnreadableValueException e) {
      throw damaged(objects, name, e);
    } finally {
      if (!opened) {
        in.close();
      }
    }
  }

  private static UnreadableSegmentException damaged(
      ObjectStore objects, SegmentName name, Exception e) {
    return new UnreadableSegmentException(name + " in " + objects + " " + e.getMessage(), e);
  }

  private static byte[] line(InputStream in, int maxBytes) throws IOException {
    var line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 || line.size() == maxBytes) {
        throw new UnreadableValueException("is damaged: it has no valid segment header");
      }
      line.write(next);
    }
    return line.toByteArray();
  }

  SegmentHeader index() {
    return index;
  }

  /**
   * Reads and verifies the data.
   *
   * @throws UnreadableSegmentException if it is corrupt
   * @throws IOException on a transient failure, or if its key is missing
   */
  HookIterator hooks(Keyring keyring) throws IOException {
    // Allocated once: readNBytes(int) would hold a large segment twice.
    ReadBudget.require(index.length());
    byte[] data = new byte[Math.toIntExact(index.length())];
    int length = in.readNBytes(data, 0, data.length);
    try {
      if (length < index.length()) {
        throw new UnreadableValueException(
            "is damaged: it ends %,d bytes early".formatted(index.length() - length));
      }
      if (in.read() >= 0 || !Sha256.of(data).equals(index.sha256())) {
        throw new UnreadableValueException("is damaged: SHA-256 mismatch");
      }
    } catch (UnreadableValueException e) {
      throw damaged(objects, name, e);
    }
    requireKey(keyring);
    return new HookIterator(data, keyring);
  }

  /** A retired key is in the key history of the segments written after it. */
  private void requireKey(Keyring keyring) throws IOException {
    byte[] history = index.keys();
    if (history == null || keyring.tryOpenHistory(history)) {
      return;
    }
    long generation = -1;
    for (SegmentName later : SegmentName.list(objects).reversed()) {
      if (later.generation() != generation) {
        try (SegmentReader last = open(objects, later)) {
          generation = later.generation();
          byte[] laterHistory = last.index.keys();
          if (laterHistory != null
              && keyring.tryOpenHistory(laterHistory)
              && keyring.tryOpenHistory(history)) {
            return;
          }
        } catch (UnreadableSegmentException _) {
          // The segment before it has a history too.
        }
      }
    }
    try {
      keyring.openHistory(history);
    } catch (MissingKeyException e) {
      throw new IOException(e.messageAbout(name + " in " + objects), e);
    }
  }

  /** Iterates over the segment's hooks in order, from memory. */
  final class HookIterator {
    private final DataInputStream rows;
    private final Keyring keyring;
    private long left = index.hooks();

    private HookIterator(byte[] data, Keyring keyring) throws IOException {
      this.keyring = keyring;
      rows = new DataInputStream(new GZIPInputStream(new ByteArrayInputStream(data), 8192));
    }

    /** The next one; null at the end. */
    @Nullable Hook next() throws UnreadableSegmentException {
      if (left == 0) {
        return null;
      }
      left--;
      try {
        long seq = rows.readLong();
        int length = rows.readInt();
        ReadBudget.require(index.length() + ReadBudget.bytesToRead(length));
        if (SplitValue.isLarge(length)) {
          return readLarge(seq, length);
        }
        byte[] row = rows.readNBytes(length);
        return HookCodec.decode(seq, RowCipher.decrypt(keyring, HookKeyCodec.hook(seq), row));
      } catch (IOException | IllegalArgumentException | UnreadableValueException e) {
        // The checksum matched, so an incompatible version wrote it.
        throw new UnreadableSegmentException(
            name + " in " + objects + " cannot be read: " + e.getMessage(), e);
      }
    }

    private Hook readLarge(long seq, int length) throws IOException {
      try (var arena = Arena.ofConfined()) {
        MemorySegment row = arena.allocate(length);
        ByteBuffer buffer = row.asByteBuffer();
        byte[] piece = new byte[PIECE_BYTES];
        while (buffer.hasRemaining()) {
          int size = Math.min(piece.length, buffer.remaining());
          rows.readFully(piece, 0, size);
          buffer.put(piece, 0, size);
        }
        return HookCodec.decode(
            seq, RowCipher.decryptInPlace(keyring, HookKeyCodec.hook(seq), row));
      }
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
