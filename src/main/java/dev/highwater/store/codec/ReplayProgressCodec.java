package dev.highwater.store.codec;

import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.ReplaySinkProgress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a replay's progress at each sink, format 1: last-seq(8) total(8) passed(8), then for each
 * sink at(8) seq(8) refusing(1). It is stored apart from the job, because older releases reject a
 * job with more fields. They leave it as it is when they change the job, so the first three fields
 * say which run of the job it belongs to.
 */
public final class ReplayProgressCodec {
  private static final int VERSION = 1;

  private record Value(long lastSeq, long total, long passed, List<ReplaySinkProgress> sinks) {}

  private ReplayProgressCodec() {}

  /** Returns null if there is nothing to store. */
  public static byte @Nullable [] encode(ReplayJob job) {
    if (job.progress().isEmpty()) {
      return null;
    }
    var writer =
        new ByteWriter(64)
            .u8(VERSION)
            .i64(job.lastSeq())
            .i64(job.total())
            .i64(job.cursor().passed());
    for (ReplaySinkProgress sink : job.progress()) {
      writer.i64(sink.position().at()).i64(sink.position().seq()).u8(sink.isRefusing() ? 1 : 0);
    }
    return writer.toBytesWithChecksum();
  }

  /**
   * Returns the job with the stored progress, unless it has been rewound since.
   *
   * @throws UnreadableValueException if the value is damaged or of another format
   */
  public static ReplayJob addTo(ReplayJob job, byte @Nullable [] value) {
    if (value == null) {
      return job;
    }
    Value stored = decode(job.id(), value);
    boolean isSameRun =
        stored.lastSeq() == job.lastSeq()
            && stored.total() == job.total()
            && stored.passed() <= job.cursor().passed()
            && stored.sinks().size() == job.sinks().size();
    return isSameRun ? job.withProgress(stored.sinks()) : job;
  }

  /**
   * Checks a row without its job.
   *
   * @throws UnreadableValueException if it is damaged or of another format
   */
  public static void verify(byte[] key, byte[] value) {
    decode(MetadataKeyCodec.replayOfProgress(key), value);
  }

  private static Value decode(HookId id, byte[] value) {
    var reader = ByteReader.value("the progress row of replay " + id, value, VERSION);
    long lastSeq = reader.i64();
    long total = reader.i64();
    long passed = reader.i64();
    List<ReplaySinkProgress> sinks = new ArrayList<>();
    while (!reader.atEnd()) {
      var position = new ReplaySinkProgress.Position(reader.i64(), reader.i64());
      sinks.add(new ReplaySinkProgress(position, reader.u8() != 0));
    }
    return new Value(lastSeq, total, passed, sinks);
  }
}
