package dev.highwater.store.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.hook.Hook;
import dev.highwater.hook.MissedDelivery;
import dev.highwater.hook.SourceRef;
import dev.highwater.hook.VerificationStatus;
import dev.highwater.store.RowKind;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the keys of recovery, in the default family: {@code g s tenant source} for a {@link
 * RecoveryValue}, and {@code g e day(4) digest(16)} to mark an erased event that must not be
 * requested again. Marks sort by the hook's arrival, so the expired ones come first.
 */
public final class RecoveryKeyCodec {

  /** One more than the highest {@code recovery.max-age}. */
  private static final int MARK_DAYS = 8;

  private static final int MAX_STEP_DAYS = 32;

  private RecoveryKeyCodec() {}

  public static byte[] state(SourceRef source) {
    return HookKeyCodec.ofSource(RowKind.RECOVERY_STATE, source).toBytes();
  }

  /** Null unless the hook is from GitHub. Its source may get {@code recovery} only later. */
  public static byte @Nullable [] erasedMark(Hook.Content hook) {
    String eventId = hook.headers().first(MissedDelivery.EVENT_ID_HEADER);
    return eventId == null || hook.verification() == VerificationStatus.FAILED
        ? null
        : marksOf(day(hook.arrivedAt())).raw(digest(hook.source(), eventId)).toBytes();
  }

  /** Every mark that a recent event can have, also if the clock has been stepped since. */
  public static List<byte[]> possibleMarks(SourceRef source, String eventId, long now) {
    byte[] digest = digest(source, eventId);
    return IntStream.rangeClosed(day(now) - MARK_DAYS - MAX_STEP_DAYS, day(now) + MAX_STEP_DAYS)
        .mapToObj(day -> marksOf(day).raw(digest).toBytes())
        .toList();
  }

  public static byte[] firstUnexpiredMark(long now) {
    return marksOf(Math.max(0, day(now) - MARK_DAYS)).toBytes();
  }

  private static ByteWriter marksOf(int day) {
    return ByteWriter.key(RowKind.ERASED_EVENT, 22).i32(day);
  }

  private static int day(long millis) {
    return (int) TimeUnit.MILLISECONDS.toDays(millis);
  }

  private static byte[] digest(SourceRef source, String eventId) {
    try {
      String name = source.tenant() + "/" + source.name() + "/" + eventId;
      return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(name.getBytes(UTF_8)), 16);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is unavailable", e);
    }
  }
}
