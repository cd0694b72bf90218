package dev.highwater.store.codec;

import dev.highwater.hook.HookId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Encodes a batch of outcomes: for each, seq(8) sink(4) id(16, or zeros) and the delivery row. */
public final class OutboxCodec {
  private static final int VERSION = 1;
  private static final HookId NO_ID = new HookId(0, 0);

  /**
   * One outcome.
   *
   * @param id set if it was delivered, because retention may then delete the hook at any time
   * @param delivery as {@link DeliveryCodec} encodes it
   */
  public record Outcome(long seq, int sinkId, @Nullable HookId id, byte[] delivery) {}

  private OutboxCodec() {}

  public static byte[] encode(List<Outcome> outcomes) {
    var writer = new ByteWriter(72 * outcomes.size()).u8(VERSION);
    for (Outcome outcome : outcomes) {
      HookId id = Objects.requireNonNullElse(outcome.id(), NO_ID);
      writer.i64(outcome.seq()).i32(outcome.sinkId()).i64(id.high()).i64(id.low());
      writer.i32(outcome.delivery().length).raw(outcome.delivery());
    }
    return writer.toBytesWithChecksum();
  }

  public static List<Outcome> decode(byte[] value) {
    var reader = ByteReader.value("an outbox row", value, VERSION);
    List<Outcome> outcomes = new ArrayList<>();
    while (!reader.atEnd()) {
      long seq = reader.i64();
      int sinkId = reader.i32();
      var id = new HookId(reader.i64(), reader.i64());
      outcomes.add(
          new Outcome(seq, sinkId, id.equals(NO_ID) ? null : id, reader.raw(reader.i32())));
    }
    return outcomes;
  }
}
