package dev.highwater.notification;

import dev.highwater.hook.SourceRef;
import dev.highwater.sink.DeliveryOutcome;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Something that is wrong now. It is announced if it has a message, and listed as a {@link Problem}
 * if it has a diagnosis. The two can differ in time: an announcement may wait for a grace period or
 * outlast a fix.
 *
 * @param message announces it; holds no secret or body; empty if it is not announced
 * @param endMessage announces its end, if its kind does
 * @param subject tells several of one kind and source apart; usually empty
 * @param problem the id of the problem that it announces; null for the one that its kind gives it
 * @param destination without a source, the destination that has it; with one, the destination whose
 *     problem stands for it
 */
public record Trouble(
    TroubleKind kind,
    @Nullable SourceRef source,
    @Nullable String sink,
    String message,
    String endMessage,
    String subject,
    @Nullable Diagnosis diagnosis,
    @Nullable String problem,
    @Nullable String destination) {
  private static final Pattern STATUS = Pattern.compile(DeliveryOutcome.HTTP + "([1-5]\\d\\d)\\b");

  public Trouble(
      TroubleKind kind,
      @Nullable SourceRef source,
      @Nullable String sink,
      String message,
      String endMessage,
      String subject) {
    this(kind, source, sink, message, endMessage, subject, null, null, null);
  }

  public Trouble(
      TroubleKind kind,
      @Nullable SourceRef source,
      @Nullable String sink,
      String message,
      String endMessage) {
    this(kind, source, sink, message, endMessage, "");
  }

  /** A trouble that concerns no particular source. */
  public static Trouble ofNode(TroubleKind kind, String message, String endMessage) {
    return new Trouble(kind, null, null, message, endMessage);
  }

  /** A trouble that is listed but not announced. */
  public static Trouble unannounced(
      TroubleKind kind, @Nullable SourceRef source, @Nullable String sink, Diagnosis diagnosis) {
    return new Trouble(kind, source, sink, "", "", "", diagnosis, null, null);
  }

  /** This trouble, listed with the diagnosis; with null, not listed. */
  public Trouble listed(@Nullable Diagnosis as) {
    return new Trouble(kind, source, sink, message, endMessage, subject, as, problem, destination);
  }

  /** This trouble with a subject, which becomes part of its problem's id. */
  public Trouble about(String newSubject) {
    return new Trouble(
        kind, source, sink, message, endMessage, newSubject, diagnosis, problem, destination);
  }

  /** A trouble of a destination as a whole. */
  static Trouble ofDestination(
      TroubleKind kind, String name, String message, String endMessage, Diagnosis diagnosis) {
    return new Trouble(kind, null, null, message, endMessage, name, diagnosis, null, name);
  }

  /** This trouble of a sink, listed only to those who ask for its source or tenant. */
  Trouble partOf(String name) {
    return new Trouble(kind, source, sink, message, endMessage, subject, diagnosis, problem, name);
  }

  Trouble silenced() {
    return new Trouble(
        kind, source, sink, "", endMessage, subject, diagnosis, problem, destination);
  }

  /** The diagnosis's HTTP status, or else the one that its cause or the message quotes. */
  @Nullable Integer status() {
    if (diagnosis != null && diagnosis.status() != null) {
      return diagnosis.status();
    }
    Matcher quoted = STATUS.matcher(diagnosis == null ? message : diagnosis.cause());
    return quoted.find() ? Integer.valueOf(quoted.group(1)) : null;
  }

  /** An open breaker whose cause may be a few bad hooks is listed as a failing sink. */
  Trouble asListed() {
    return kind == TroubleKind.BREAKER && diagnosis == null
        ? new Trouble(TroubleKind.FAILING_SINK, source, sink, message, endMessage, subject)
        : this;
  }

  boolean isAnnounced() {
    return kind.startType() != null && !message.isEmpty();
  }

  /** Identifies the announcement on every node. */
  String key() {
    return kind.key(source, sink) + (subject.isEmpty() ? "" : " " + subject);
  }
}
