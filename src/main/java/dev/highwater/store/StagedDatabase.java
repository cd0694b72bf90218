package dev.highwater.store;

import dev.highwater.store.codec.MetadataKeyCodec;
import dev.highwater.store.rocks.RocksEngine;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A downloaded checkpoint that is open to receive the writes that followed it. One thread. */
public final class StagedDatabase implements AutoCloseable {
  private final RocksEngine engine;
  private final long checkpointSequence;
  private byte @Nullable [] lastCleanup;

  StagedDatabase(RocksEngine engine) {
    this.engine = engine;
    this.checkpointSequence = engine.lastSequence();
  }

  /** Applies a result of {@link StoreBatch#encodeInto}, unless the checkpoint has it already. */
  public void apply(byte[] batch) throws StoreException {
    if (ByteBuffer.wrap(batch).order(ByteOrder.LITTLE_ENDIAN).getLong() <= checkpointSequence) {
      return;
    }
    if (engine.lastSequence() == checkpointSequence) {
      lastCleanup = engine.get(ColumnFamily.DEFAULT, MetadataKeyCodec.cleaned());
    }
    engine.writeEncoded(batch);
  }

  /**
   * An erasure clean-up among the writes cleaned the old node's files, and not these. A store
   * without the marker of a clean-up runs one.
   */
  @Override
  public void close() throws StoreException {
    try {
      byte[] key = MetadataKeyCodec.cleaned();
      if (engine.lastSequence() != checkpointSequence
          && !Arrays.equals(lastCleanup, engine.get(ColumnFamily.DEFAULT, key))) {
        var batch = new StoreBatch(64);
        batch.delete(ColumnFamily.DEFAULT, key);
        engine.write(batch, false);
      }
    } finally {
      engine.close();
    }
  }
}
