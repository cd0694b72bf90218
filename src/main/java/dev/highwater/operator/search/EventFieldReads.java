package dev.highwater.operator.search;

import dev.highwater.hook.HookHead;
import dev.highwater.hook.body.DecodingBounds;
import dev.highwater.hook.body.LazyDecodedBody;
import dev.highwater.source.EventRule;
import dev.highwater.store.ReadBudget;
import dev.highwater.store.ValuePrefix;

/** Decides whether showing a hook's event id and type takes more than its head. */
final class EventFieldReads {

  /** The inflated body, and a value of it as UTF-16. */
  private static final int COPIES_OF_INFLATED = 3;

  private EventFieldReads() {}

  /**
   * Reserves the memory for reading those fields. They are not worth a 503, so while memory is
   * short they are read from the start of the body alone.
   *
   * @return whether to load the whole body
   */
  static boolean reserve(HookHead head, EventRule rule) {
    var headers = head.content().headers();
    if (head.isWhole()) {
      ReadBudget.require(
          (long) COPIES_OF_INFLATED * DecodingBounds.maxInflatedBytes(headers, head.bodyStart()));
      return false;
    }
    LazyDecodedBody start = rule.shownBodyOf(head);
    var _ = rule.idOf(headers, start);
    var _ = rule.typeOf(headers, start);
    return start.neededMore()
        && ReadBudget.tryToRead((long) head.bodyBytes() + ValuePrefix.MAX_BYTES);
  }
}
