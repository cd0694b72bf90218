package dev.highwater.store.codec;

import dev.highwater.hook.AttemptDetail;
import dev.highwater.hook.Delivery;
import dev.highwater.hook.Delivery.PastAttempt;
import dev.highwater.hook.Headers;
import dev.highwater.hook.ResponseExcerpt;
import dev.highwater.hook.RetryState;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores {@link AttemptDetail}s in a delivery row, in the shape of a final earlier attempt, so that
 * versions without them can still read the row. They therefore share its retention, erasure and
 * replication.
 *
 * <p>The entry's time holds the last attempt's duration(4) and status(4), or -1. Its text is empty
 * for a single attempt without a response. Otherwise it is Base64 of a value with, per attempt from
 * the last backwards: duration(4) status(4) flags(1) and, with a response, headers[2]{name[4]
 * value[4]} body[2]. The last attempt's {@link RetryState} may follow: uncounted(4) since(8)
 * not-before(8) caught-up(1), and optionally extra-attempts(1) schedule-only(1). Older versions
 * ignore the end that they do not know, and the flag for an uncounted attempt.
 */
final class AttemptDetailCodec {

  /** The entry's attempt number. */
  static final int ENTRY = -2;

  private static final int VERSION = 1;
  private static final long NO_DETAIL = -1;
  private static final int HAS_RESPONSE = 1;
  private static final int TEXT = 2;
  private static final int TRUNCATED = 4;
  private static final int UNCOUNTED = 8;

  private AttemptDetailCodec() {}

  /** Appends the entry, if there are details, with the newest responses that fit the budget. */
  static void write(ByteWriter row, Delivery delivery, int responseBudget) {
    AttemptDetail last = delivery.lastDetail();
    if (delivery.earlier().isEmpty() && (last == null || fitsInTime(last))) {
      if (last != null) {
        row.i32(ENTRY).i64(pack(last)).text("");
      }
      return;
    }
    if (last == null && delivery.earlier().stream().allMatch(past -> past.detail() == null)) {
      return;
    }
    var block = new ByteWriter(256).u8(VERSION);
    int left = writeDetail(block, last, responseBudget);
    for (PastAttempt past : delivery.earlier().reversed()) {
      left = writeDetail(block, past.detail(), left);
    }
    RetryState retry = delivery.retryState();
    if (!retry.equals(RetryState.NONE)) {
      block.i32(retry.uncounted()).i64(retry.uncountedSince()).i64(retry.notBefore());
      block.u8(retry.isCaughtUp() ? 1 : 0);
      if (retry.extraAttempts() > 0) {
        block.u8(retry.extraAttempts()).u8(retry.isScheduleOnly() ? 1 : 0);
      }
    }
    row.i32(ENTRY)
        .i64(pack(last))
        .text(Base64.getEncoder().encodeToString(block.toBytesWithChecksum()));
  }

  private static boolean fitsInTime(AttemptDetail detail) {
    return detail.response() == null
        && detail.isCounted()
        && detail.retry().equals(RetryState.NONE);
  }

  /** Returns the remaining budget. */
  private static int writeDetail(ByteWriter block, @Nullable AttemptDetail detail, int budget) {
    block.i64(pack(detail));
    ResponseExcerpt response = detail == null ? null : detail.response();
    int flags = detail == null || detail.isCounted() ? 0 : UNCOUNTED;
    if (response == null || response.size() > budget) {
      block.u8(flags);
      return budget;
    }
    block.u8(
        flags
            | HAS_RESPONSE
            | (response.isText() ? TEXT : 0)
            | (response.isTruncated() ? TRUNCATED : 0));
    block.u16(response.headers().size());
    response.headers().forEach((name, value) -> block.text(name).text(value));
    block.u16(response.body().length).raw(response.body());
    return budget - response.size();
  }

  /**
   * Removes the entry from the decoded attempts, gives them their details, and returns those of the
   * last attempt. An entry that an older version has moved or shortened is dropped.
   */
  static @Nullable AttemptDetail extract(List<PastAttempt> earlier) {
    if (earlier.isEmpty()) {
      return null;
    }
    PastAttempt entry = earlier.getLast();
    earlier.removeIf(past -> past.number() == ENTRY);
    if (entry.number() != ENTRY) {
      return null;
    }
    if (entry.error().isEmpty()) {
      return unpack(entry.endedAt(), null);
    }
    try {
      var block =
          ByteReader.value("attempt details", Base64.getDecoder().decode(entry.error()), VERSION);
      AttemptDetail last = readDetail(block);
      for (int i = earlier.size() - 1; i >= 0 && !block.atEnd(); i--) {
        PastAttempt past = earlier.get(i);
        earlier.set(
            i, new PastAttempt(past.number(), past.endedAt(), past.error(), readDetail(block)));
      }
      if (last == null || block.atEnd()) {
        return last;
      }
      var retry =
          new RetryState(
              block.i32(),
              block.i64(),
              block.i64(),
              block.u8() != 0,
              block.atEnd() ? 0 : block.u8(),
              !block.atEnd() && block.u8() != 0);
      return last.with(last.isCounted(), retry);
    } catch (UnreadableValueException shortened) {
      return null;
    }
  }

  private static @Nullable AttemptDetail readDetail(ByteReader block) {
    long packed = block.i64();
    int flags = block.u8();
    AttemptDetail detail =
        unpack(packed, (flags & HAS_RESPONSE) == 0 ? null : readResponse(block, flags));
    return detail == null ? null : detail.with((flags & UNCOUNTED) == 0, RetryState.NONE);
  }

  private static ResponseExcerpt readResponse(ByteReader block, int flags) {
    String[] headers = new String[2 * block.u16()];
    Arrays.setAll(headers, _ -> block.text());
    byte[] body = block.raw(block.u16());
    return new ResponseExcerpt(
        Headers.of(headers), body, (flags & TEXT) != 0, (flags & TRUNCATED) != 0);
  }

  private static long pack(@Nullable AttemptDetail detail) {
    return detail == null ? NO_DETAIL : ((long) detail.durationMillis() << 32) | detail.status();
  }

  private static @Nullable AttemptDetail unpack(long packed, @Nullable ResponseExcerpt response) {
    return packed == NO_DETAIL
        ? null
        : new AttemptDetail((int) (packed >> 32), (int) packed, response);
  }
}
