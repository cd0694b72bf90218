package dev.highwater.store.codec;

import dev.highwater.hook.HookId;
import dev.highwater.hook.MissedDelivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one source's recovery, format 1. Holds no secret and no body.
 *
 * @param webhook the webhook that the rest applies to
 * @param position every earlier failure is in {@code deliveries}, or needs nothing more
 * @param checkedAt when a listing was last completed; 0 for never
 * @param limitedUntil the end of the provider's rate limit
 * @param error why recovery fails; empty if it works
 * @param recovered the total, including what {@code deliveries} has dropped
 * @param abandoned likewise
 */
public record RecoveryValue(
    String webhook,
    Position position,
    long checkedAt,
    long limitedUntil,
    String error,
    long recovered,
    long abandoned,
    List<MissedDelivery> deliveries) {
  private static final int VERSION = 1;

  /** A place in the provider's list. The id orders deliveries of the same second. */
  public record Position(long sentAt, long deliveryId) implements Comparable<Position> {
    @Override
    public int compareTo(Position other) {
      return sentAt == other.sentAt
          ? Long.compare(deliveryId, other.deliveryId)
          : Long.compare(sentAt, other.sentAt);
    }
  }

  public static RecoveryValue initial(String webhook) {
    return new RecoveryValue(webhook, new Position(0, 0), 0, 0, "", 0, 0, List.of());
  }

  public long pending() {
    return deliveries.stream().filter(MissedDelivery::isPending).count();
  }

  /** The events that are pending or abandoned, oldest first. */
  public Stream<String> missingIds() {
    return deliveries.stream().filter(MissedDelivery::isMissing).map(MissedDelivery::eventId);
  }

  public RecoveryValue without(Predicate<MissedDelivery> test) {
    List<MissedDelivery> kept = deliveries.stream().filter(test.negate()).toList();
    return new RecoveryValue(
        webhook, position, checkedAt, limitedUntil, error, recovered, abandoned, kept);
  }

  public byte[] encode() {
    var writer =
        new ByteWriter(256 + 160 * deliveries.size())
            .u8(VERSION)
            .text(webhook)
            .i64(position.sentAt())
            .i64(position.deliveryId())
            .i64(checkedAt)
            .i64(limitedUntil)
            .text(error)
            .i64(recovered)
            .i64(abandoned)
            .i32(deliveries.size());
    for (MissedDelivery delivery : deliveries) {
      writer
          .shortText(delivery.eventId())
          .i64(delivery.deliveryId())
          .i64(delivery.sentAt())
          .text(delivery.eventType())
          .text(delivery.failure())
          .shortText(delivery.state().name())
          .i32(delivery.attempts())
          .i64(delivery.changedAt())
          .shortText(Objects.toString(delivery.hookId(), ""));
    }
    return writer.toBytesWithChecksum();
  }

  /**
   * Decodes a row.
   *
   * @throws UnreadableValueException if it is damaged or of another format
   */
  public static RecoveryValue decode(byte[] value) {
    var reader = ByteReader.value("the recovery state of a source", value, VERSION);
    var decoded =
        new RecoveryValue(
            reader.text(),
            new Position(reader.i64(), reader.i64()),
            reader.i64(),
            reader.i64(),
            reader.text(),
            reader.i64(),
            reader.i64(),
            readDeliveries(reader));
    reader.expectEnd();
    return decoded;
  }

  private static List<MissedDelivery> readDeliveries(ByteReader reader) {
    List<MissedDelivery> deliveries = new ArrayList<>();
    for (int left = reader.i32(); left > 0; left--) {
      deliveries.add(
          new MissedDelivery(
              reader.shortText(),
              reader.i64(),
              reader.i64(),
              reader.text(),
              reader.text(),
              MissedDelivery.State.valueOf(reader.shortText()),
              reader.i32(),
              reader.i64(),
              hookIdOrNull(reader.shortText())));
    }
    return deliveries;
  }

  private static @Nullable HookId hookIdOrNull(String text) {
    return text.isEmpty() ? null : HookId.parse(text);
  }
}
