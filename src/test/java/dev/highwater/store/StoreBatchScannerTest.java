package dev.highwater.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.store.codec.HookKeyCodec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class StoreBatchScannerTest {
  @Test
  void findsTheMarkersWhereverTheFragmentsEnd() {
    var batch = new StoreBatch();
    batch.put(ColumnFamily.DEFAULT, new byte[] {1}, HookKeyCodec.number(300));
    batch.put(ColumnFamily.INDEX, new byte[200], HookKeyCodec.number(7));
    batch.put(ColumnFamily.DEFAULT, new byte[] {2}, new byte[200]);
    for (ColumnFamily family : List.of(ColumnFamily.DEFAULT, ColumnFamily.INDEX)) {
      batch.delete(family, new byte[] {3});
      batch.deleteRange(family, new byte[] {4}, new byte[] {5, 6});
    }
    batch.put(ColumnFamily.DEFAULT, new byte[] {7}, HookKeyCodec.number(1L << 40));
    byte[] encoded = batch.encoded();
    List<String> found = new ArrayList<>();
    var scanner = new StoreBatchScanner((key, value) -> found.add(key[0] + "=" + value));

    for (int size = 1; size <= encoded.length; size++) {
      found.clear();
      scanner.reset();
      for (int at = 0; at < encoded.length; at += size) {
        scanner.add(encoded, at, Math.min(size, encoded.length - at));
      }

      assertThat(found).as("fragments of %d", size).containsExactly("1=300", "7=" + (1L << 40));
      assertThat(scanner.changes()).isEqualTo(8);
    }
  }
}
