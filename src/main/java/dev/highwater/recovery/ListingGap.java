package dev.highwater.recovery;

import dev.highwater.store.codec.UnlistedEventValue;
import org.jspecify.annotations.Nullable;

/** Keeps what a {@link ListingAudit} found from one check to the next. Confined to one thread. */
final class ListingGap {
  private @Nullable UnlistedEventValue event;

  @Nullable UnlistedEventValue event() {
    return event;
  }

  void set(@Nullable UnlistedEventValue unlisted) {
    event = unlisted;
  }

  void dismiss(long time) {
    if (event != null && event.foundAt() <= time) {
      event = null;
    }
  }
}
