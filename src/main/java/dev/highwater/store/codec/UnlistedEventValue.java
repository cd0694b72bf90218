package dev.highwater.store.codec;

import org.jspecify.annotations.Nullable;

/**
 * An event that Stripe sent to a source but does not list, format 1. An empty row stands for none.
 *
 * @param webhook as in {@link RecoveryValue}
 * @param createdAt 0 for a thin event, which is never listed
 */
public record UnlistedEventValue(
    String webhook, String eventId, String eventType, long createdAt, long foundAt) {
  private static final int VERSION = 1;

  public static byte[] encode(@Nullable UnlistedEventValue event) {
    return event == null
        ? new byte[0]
        : new ByteWriter(256)
            .u8(VERSION)
            .text(event.webhook)
            .text(event.eventId)
            .text(event.eventType)
            .i64(event.createdAt)
            .i64(event.foundAt)
            .toBytesWithChecksum();
  }

  /**
   * Decodes a row.
   *
   * @throws UnreadableValueException if it is damaged or of another format
   */
  public static @Nullable UnlistedEventValue decode(byte[] value) {
    if (value.length == 0) {
      return null;
    }
    var reader = ByteReader.value("the unlisted event of a source", value, VERSION);
    var decoded =
        new UnlistedEventValue(
            reader.text(), reader.text(), reader.text(), reader.i64(), reader.i64());
    reader.expectEnd();
    return decoded;
  }

  /** A sentence for operators, without its full stop. */
  public String describe() {
    return "Stripe sent %s (%s) but does not list it, so missed events like it cannot be found"
        .formatted(eventId, eventType);
  }
}
