package dev.highwater.store.rocks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Reads RocksDB's record files, the write-ahead log and the manifest, past corruption. RocksDB
 * drops the rest of a block after a bad record; this reader searches byte by byte for the next
 * valid one.
 *
 * <pre>
 * file    32 KiB blocks of records; a remainder of under 7 bytes is zero
 * record  masked CRC-32C of type and payload(4, little-endian)  length(2, little-endian)
 *         type(1): 1 whole, 2 first, 3 middle, 4 last fragment  payload
 * </pre>
 *
 * <p>Other types belong to recycled log files, which are never used here. If corruption produces
 * such a type, RocksDB 10.10 loops forever while opening (RocksDB issue 13333), so these records
 * are searched for beforehand.
 */
final class RocksLogSalvageReader {
  static final int WHOLE = 1;
  static final int FIRST = 2;
  static final int LAST = 4;
  static final int HEADER = 7;

  private static final Pattern LOG_NAME = Pattern.compile("\\d{1,18}\\.log");

  private static final int BLOCK = 32 * 1024;
  private static final int TYPE = 6;
  private static final int MASK_DELTA = 0xA282EAD8;

  /** Receives what is found, in file order. */
  interface Visitor {
    /** A valid record that starts at file offset {@code at}. */
    default void record(byte[] block, int from, int length, int type, long at) {}

    /** No valid record starts at the current byte. */
    default void unreadable() {}

    /** Unreadable bytes that are not just the unwritten end of the file. */
    default void damaged(long at) {}

    /** A record of a recycled type, on which RocksDB would hang. */
    default void recycledRecord(long at) {}
  }

  private final Visitor visitor;
  private long zerosAt = -1;

  private RocksLogSalvageReader(Visitor visitor) {
    this.visitor = visitor;
  }

  /** The current manifest; empty if CURRENT names no existing file. */
  static List<Path> manifest(Path database) throws IOException {
    Path current = database.resolve("CURRENT");
    if (!Files.exists(current)) {
      return List.of();
    }
    String name = Files.readString(current, StandardCharsets.ISO_8859_1).strip();
    return name.matches("MANIFEST-\\d{1,18}") && Files.exists(database.resolve(name))
        ? List.of(database.resolve(name))
        : List.of();
  }

  /** The logs of a database, oldest first. */
  static List<Path> logs(Path database) throws IOException {
    try (var files = Files.list(database)) {
      return files
          .filter(file -> LOG_NAME.matcher(file.getFileName().toString()).matches())
          .sorted(Comparator.comparingLong(RocksLogSalvageReader::number))
          .toList();
    }
  }

  static Path log(Path database, long number) {
    return database.resolve(String.format(Locale.ROOT, "%06d.log", number));
  }

  static long number(Path log) {
    String name = log.getFileName().toString();
    return Long.parseLong(name.substring(0, name.indexOf('.')));
  }

  /** Where the record after one that ends at this offset starts. */
  static long skipPadding(long end) {
    long left = BLOCK - end % BLOCK;
    return left < HEADER ? end + left : end;
  }

  /** After a truncation RocksDB writes on at its former offset, behind zeros. */
  static boolean startsWithZeros(Path log) throws IOException {
    try (var in = Files.newInputStream(log)) {
      return Arrays.equals(in.readNBytes(HEADER), new byte[HEADER]);
    }
  }

  /** RocksDB's sequence number of the first write in a log; 0 if there is none. */
  static long firstSequence(Path log) throws IOException {
    try (var in = Files.newInputStream(log)) {
      byte[] start = Arrays.copyOf(in.readNBytes(HEADER + Long.BYTES), HEADER + Long.BYTES);
      return ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN).getLong(HEADER);
    } catch (NoSuchFileException _) {
      return 0;
    }
  }

  static void read(Path file, Visitor visitor) throws IOException {
    var records = new RocksLogSalvageReader(visitor);
    try (var in = Files.newInputStream(file)) {
      long start = 0;
      byte[] block = in.readNBytes(BLOCK);
      while (block.length > 0) {
        records.readBlock(block, start);
        start += block.length;
        block = in.readNBytes(BLOCK);
      }
    }
  }

  /** The offsets of the records on which RocksDB would hang. */
  static List<Long> findRecycledRecords(Path file) throws IOException {
    var found = new ArrayList<Long>();
    read(
        file,
        new Visitor() {
          @Override
          public void recycledRecord(long at) {
            found.add(at);
          }
        });
    return found;
  }

  /**
   * Turns those records into ordinary corrupt ones, which RocksDB rejects or skips. They are
   * unreadable either way.
   */
  static void neutralizeRecycledRecords(Path file) throws IOException {
    for (var offsets = findRecycledRecords(file);
        !offsets.isEmpty();
        offsets = findRecycledRecords(file)) {
      try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        for (long at : offsets) {
          channel.write(ByteBuffer.wrap(new byte[] {WHOLE}), at + TYPE);
        }
        channel.force(false);
      }
    }
  }

  private void readBlock(byte[] block, long start) {
    var bytes = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
    boolean reachable = true; // RocksDB skips the rest of a block after a bad record
    int at = 0;
    while (block.length - at >= HEADER) {
      int length = Short.toUnsignedInt(bytes.getShort(at + 4));
      int type = Byte.toUnsignedInt(block[at + TYPE]);
      if (isValid(block, at, bytes.getInt(at), length, type)) {
        if (zerosAt >= 0) {
          visitor.damaged(zerosAt);
        }
        visitor.record(block, at + HEADER, length, type, start + at);
        at += HEADER + length;
        continue;
      }
      visitor.unreadable();
      if (reachable && isRecycledType(type)) {
        visitor.recycledRecord(start + at);
      }
      reachable = false;
      boolean reserved = bytes.getInt(at) == 0 && length == 0 && type == 0;
      if (!reserved) {
        visitor.damaged(zerosAt >= 0 ? zerosAt : start + at);
      } else if (zerosAt < 0) {
        // The end of the file, unless something follows.
        zerosAt = start + at;
      }
      at++;
    }
  }

  private static boolean isRecycledType(int type) {
    return (type >= 5 && type <= 8) || type == 11 || type == 131;
  }

  private static boolean isValid(byte[] block, int at, int stored, int length, int type) {
    if (type < WHOLE || type > LAST || at + HEADER + length > block.length) {
      return false;
    }
    var crc = new CRC32C();
    crc.update(block, at + TYPE, 1 + length);
    int value = (int) crc.getValue();
    return ((value >>> 15) | (value << 17)) + MASK_DELTA == stored;
  }
}
