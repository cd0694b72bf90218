package dev.highwater.retention.archive;

import dev.highwater.hook.Hook;
import dev.highwater.store.ReadBudget;
import dev.highwater.store.codec.HookCodec;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.SplitValue;
import dev.highwater.store.codec.UnreadableValueException;
import dev.highwater.store.encryption.Keyring;
import dev.highwater.store.encryption.RowCipher;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the hooks in the verified data of a segment, in order. Holds no hook between calls. Not
 * thread-safe.
 */
final class SegmentRows {
  private static final int PIECE_BYTES = 64 * 1024;

  private final String segment;
  private final DataInputStream rows;
  private final Keyring keyring;
  private long left;

  /** The row whose seq and length have been read, but not its value. */
  private @Nullable Row pending;

  record Row(long seq, int length) {}

  /**
   * Starts at the first row.
   *
   * @param segment its name and location, for messages
   */
  SegmentRows(String segment, long hooks, InputStream data, Keyring keyring) throws IOException {
    this.segment = segment;
    this.left = hooks;
    this.keyring = keyring;
    try {
      this.rows = new DataInputStream(new GZIPInputStream(data, PIECE_BYTES));
    } catch (ZipException | EOFException e) {
      throw unreadable(e);
    }
  }

  /** The next row with at least that seq, without loading any; null at the end. */
  @Nullable Row peekFrom(long seq) throws IOException {
    try {
      while (pending == null || pending.seq() < seq) {
        if (pending != null) {
          rows.skipNBytes(pending.length());
          pending = null;
        }
        if (left == 0) {
          return null;
        }
        left--;
        pending = new Row(rows.readLong(), rows.readInt());
      }
      return pending;
    } catch (ZipException | EOFException e) {
      throw unreadable(e);
    }
  }

  /** Loads the next hook; null at the end. If the read budget is short, it stays the next one. */
  @Nullable Hook next() throws IOException {
    Row row = peekFrom(0);
    if (row == null) {
      return null;
    }
    ReadBudget.requireToRead(row.length());
    pending = null;
    try {
      if (SplitValue.isLarge(row.length())) {
        return readLarge(row.seq(), row.length());
      }
      byte[] value = rows.readNBytes(row.length());
      return HookCodec.decode(
          row.seq(), RowCipher.decrypt(keyring, HookKeyCodec.hook(row.seq()), value));
    } catch (ZipException | EOFException | IllegalArgumentException | UnreadableValueException e) {
      throw unreadable(e);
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
      return HookCodec.decode(seq, RowCipher.decryptInPlace(keyring, HookKeyCodec.hook(seq), row));
    }
  }

  /** The checksum matched, so an incompatible version wrote it. */
  private UnreadableSegmentException unreadable(Exception e) {
    return new UnreadableSegmentException(segment + " cannot be read: " + e.getMessage(), e);
  }
}
