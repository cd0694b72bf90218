package dev.highwater.hook;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Why a delivery waits on purpose or was superseded. The note is stored as its last error, without
 * an attempt, so that a release without these rules reads it as pending or delivered.
 */
public final class DeliveryNote {

  /** The sink setting that is responsible. */
  public enum Rule {
    DELAY,
    DEBOUNCE,
    VERSION;

    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A delivery was skipped in favour of that hook. */
  public record Superseded(Rule rule, HookId by) {

    public String text() {
      return Delivery.SKIPPED + rule.text() + SUPERSEDED_BY + by;
    }
  }

  private static final String WAITING = "waiting for ";
  private static final String SUPERSEDED_BY = ": superseded by ";

  private static final Pattern SUPERSEDED =
      Pattern.compile(Delivery.SKIPPED + "(debounce|version)" + SUPERSEDED_BY + "([0-9a-f-]{36})");

  private DeliveryNote() {}

  public static String waiting(Rule rule) {
    return WAITING + rule.text();
  }

  /** Returns the rule that has set the due time of an untried delivery, or null. */
  public static @Nullable Rule waitOf(Delivery delivery) {
    if (delivery.state() != Delivery.State.PENDING || delivery.lastAttemptAt() != 0) {
      return null;
    }
    for (Rule rule : Rule.values()) {
      if (delivery.lastError().equals(waiting(rule))) {
        return rule;
      }
    }
    return null;
  }

  /** Whether the filter withheld it at its attempt, although it had passed on arrival. */
  public static boolean isWithheld(Delivery delivery) {
    return delivery.isSkipped() && supersessionOf(delivery) == null;
  }

  /** Returns null unless a newer hook has made the delivery unnecessary. */
  public static @Nullable Superseded supersessionOf(Delivery delivery) {
    if (!delivery.isSkipped()) {
      return null;
    }
    Matcher note = SUPERSEDED.matcher(delivery.lastError());
    return note.matches()
        ? new Superseded(
            Rule.valueOf(note.group(1).toUpperCase(Locale.ROOT)), HookId.parse(note.group(2)))
        : null;
  }
}
