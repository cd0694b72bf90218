package dev.highwater.retention.archive;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.highwater.retention.objectstore.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a segment outside the heap. A single large hook makes a large segment, which is held until
 * its upload succeeds, and no budget covers that. For one thread at a time.
 */
final class SegmentOutputBuffer extends OutputStream {
  private static final int CHUNK_BYTES = 64 << 10;

  private final Arena arena = Arena.ofShared();
  private final List<MemorySegment> chunks = new ArrayList<>();
  private int size;

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) {
    for (int done = 0; done < length; ) {
      int at = size % CHUNK_BYTES;
      if (at == 0) {
        chunks.add(arena.allocate(CHUNK_BYTES));
      }
      int count = Math.min(length - done, CHUNK_BYTES - at);
      MemorySegment.copy(bytes, from + done, chunks.getLast(), JAVA_BYTE, at, count);
      done += count;
      size += count;
    }
  }

  int size() {
    return size;
  }

  String sha256() throws IOException {
    return Sha256.of(open());
  }

  InputStream open() {
    return new InputStream() {
      private int position;

      @Override
      public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
      }

      @Override
      public int read(byte[] bytes, int from, int length) {
        if (position == size) {
          return length == 0 ? 0 : -1;
        }
        int at = position % CHUNK_BYTES;
        int count = Math.min(length, Math.min(size - position, CHUNK_BYTES - at));
        MemorySegment.copy(chunks.get(position / CHUNK_BYTES), JAVA_BYTE, at, bytes, from, count);
        position += count;
        return count;
      }
    };
  }

  /** Frees the memory. Closing does not, because the finished segment is read afterwards. */
  void free() {
    arena.close();
  }
}
