package dev.highwater.store.codec;

import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayOutcomeCounts;

/** Encodes the outcome counts of a replay, format 1: delivered(8) dead(8) negated-superseded(8). */
public final class ReplayOutcomeCountsCodec {
  private static final int VERSION = 1;

  private ReplayOutcomeCountsCodec() {}

  public static byte[] encode(ReplayOutcomeCounts tally) {
    return new ByteWriter(29)
        .u8(VERSION)
        .i64(tally.delivered())
        .i64(tally.dead())
        .i64(tally.storedSuperseded())
        .toBytesWithChecksum();
  }

  /**
   * Decodes a row.
   *
   * @throws UnreadableValueException if it is damaged or of another format
   */
  public static ReplayOutcomeCounts decode(HookId id, byte[] value) {
    var reader = ByteReader.value("the outcome row of replay " + id, value, VERSION);
    var tally = ReplayOutcomeCounts.ofStored(reader.i64(), reader.i64(), reader.i64());
    reader.expectEnd();
    return tally;
  }
}
