package dev.highwater.notification;

import static dev.highwater.notification.Problem.Severity.CRITICAL;
import static dev.highwater.notification.Problem.Severity.WARNING;

import dev.highwater.hook.SourceRef;
import dev.highwater.notification.Problem.Severity;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What can be wrong: the kind of problem that lists it, and the notification types of its start and
 * end. All these names are public, because receivers and settings use them.
 */
public enum TroubleKind {
  FENCE("fenced", CRITICAL, "store.fenced", "store.recovered"),
  STALL("disk_stalled", CRITICAL, "store.stalled", "store.resumed"),
  FULL_DISK("disk_full", CRITICAL, "disk.full", null),
  LOW_DISK("low_disk", WARNING, "disk.low", "disk.recovered"),
  OPEN_FILES("open_files", CRITICAL, "open_files.low", "open_files.recovered"),
  DATABASE("database", CRITICAL, "database.unreachable", "database.recovered"),
  MISSING_MEMBERS("members_missing", CRITICAL, "members.missing", "members.recovered"),
  SECOND_PRIMARY("two_primaries", CRITICAL, "database.two_primaries", "database.one_primary"),
  TAKEOVER("takeover", WARNING, "members.taken_over", null),
  BACKUP("backup", WARNING, "backup.failed", "backup.recovered"),
  BACKUP_CLEANUP("backup_cleanup", WARNING, "backup.cleanup_failed", "backup.cleanup_recovered"),
  ARCHIVE("archive", WARNING, "archive.failed", "archive.recovered"),
  ERASURE("erasure", WARNING, "erasure.overdue", "erasure.finished"),
  MAINTENANCE("task", WARNING, "maintenance.failed", "maintenance.recovered"),
  EXPIRING_CERTIFICATE(
      "certificate_expiring", WARNING, "certificate.expiring", "certificate.renewed"),
  EXPIRED_CERTIFICATE("certificate_expired", CRITICAL, "certificate.expired", null),
  UNUSABLE_CERTIFICATE(
      "certificate_unusable", CRITICAL, "certificate.unusable", "certificate.usable"),
  RECOVERY("recovery", WARNING, "recovery.failed", "recovery.resumed"),
  ABANDONED_HOOKS("recovery_abandoned", WARNING, "recovery.abandoned", null),
  RELOAD("reload", WARNING, "reload.failed", "reload.recovered"),
  HELD_RELOAD("reload_held", WARNING, "reload.held", null),
  BREAKER("sink_down", CRITICAL, "breaker.opened", "breaker.closed"),
  FAILING_SINK("failing", WARNING, "sink.failing", "sink.recovered"),
  DEAD_LETTER("dead_letters", WARNING, "dead_letter.first", null),
  EXPIRY("dead_letters_expired", WARNING, "dead_letter.expired", null),
  LATE_CLAIM("claim_gone", WARNING, "claim.gone", null),
  REJECTIONS("rejections", CRITICAL, "rejections.started", "rejections.ended"),
  /** Another reason within {@link #REJECTIONS}, whose problem it shares. */
  WORSE_REJECTIONS("rejections", CRITICAL, "rejections.worsened", null),
  /** Lists {@link #REJECTIONS} whose cause has probably been corrected. */
  CHANGED_SECRET("rejections", WARNING, null, null),
  FLAGGED("flagged", WARNING, "flagged.started", "flagged.ended"),
  QUARANTINED("quarantined", WARNING, "quarantine.first", "quarantine.emptied"),
  REMOVED_SOURCE("source_removed", WARNING, "source.missing", "source.recovered"),
  UNUSABLE_SOURCE("source_unusable", CRITICAL, "source.unusable", "source.usable"),
  UNUSABLE_SINK("sink_unusable", WARNING, "sink.unusable", "sink.usable"),
  KEY_SET("jwks", WARNING, "jwks.failed", "jwks.recovered"),
  PAUSED_REPLAY("replay_paused", WARNING, "replay.paused", null),

  /** A delivery has failed three times, or for a long time. */
  FAILING_DELIVERIES("failing", WARNING, "deliveries.failing", "deliveries.recovered"),

  /** Lasts while they are stored, whereas {@link #DEAD_LETTER} announces the first of a run. */
  STORED_DEAD_LETTERS("dead_letters", WARNING, null, null),
  SILENCE("silence", WARNING, "silence.started", "silence.ended"),
  STALLED_SINK("stalled", CRITICAL, "sink.stalled", "sink.resumed"),
  /** See {@link SinkIncidents}. Its types are private, because a chat message shows no type. */
  SINK_INCIDENT("failing", WARNING, "sink.incident", "sink.incident_ended"),
  UNPULLED_SINK("not_pulled", WARNING, "sink.not_pulled", "sink.pulled"),
  REMOVED_SINK("sink_removed", WARNING, "sink.backlog_kept", "sink.backlog_released"),
  PAUSED_SINK("paused", WARNING, null, null),
  LATE_SINK("behind", WARNING, "sink.behind", "sink.caught_up"),
  DRAIN("draining", WARNING, null, null),
  RESTART_REQUIRED("restart_required", WARNING, null, null),
  FAILING_TARGET("notification_target", WARNING, null, null),
  TRACES("traces", WARNING, null, null),
  CLOCK_SKEW("clock_skew", WARNING, "clock.skewed", "clock.recovered"),
  CLOCK_SET_BACK("clock_set_back", WARNING, null, null),
  STANDBY("standby", CRITICAL, null, null),
  SILENT_MEMBER("member_silent", WARNING, null, null),
  MISSING_SINKS("sinks_missing", WARNING, null, null),
  KEY_ROTATION("key_rotation", WARNING, null, null),
  SINGLE_COPY("single_copy", WARNING, null, null);

  private final String problem;
  private final Severity severity;
  private final @Nullable String startType;
  private final @Nullable String endType;

  TroubleKind(
      String problem, Severity severity, @Nullable String startType, @Nullable String endType) {
    this.problem = problem;
    this.severity = severity;
    this.startType = startType;
    this.endType = endType;
  }

  /** The {@link Problem#kind}. */
  String problem() {
    return problem;
  }

  Severity severity() {
    return severity;
  }

  /** Null if it is only listed. */
  @Nullable String startType() {
    return startType;
  }

  /** Null if the end is not announced. */
  @Nullable String endType() {
    return endType;
  }

  /** Null if the type is unknown, or its end is not announced. */
  static @Nullable String endTypeOf(String startType) {
    return Stream.of(values())
        .filter(kind -> startType.equals(kind.startType))
        .findAny()
        .map(TroubleKind::endType)
        .orElse(null);
  }

  /** Whether hooks cannot be stored while it lasts. */
  boolean isOutage() {
    return this == FENCE || this == STALL || this == FULL_DISK || this == DATABASE;
  }

  /** Whether each node of a cluster announces its own. */
  boolean isPerNode() {
    return switch (this) {
      case FENCE, STALL, FULL_DISK, LOW_DISK, DATABASE, MISSING_MEMBERS, SECOND_PRIMARY -> true;
      case BACKUP, BACKUP_CLEANUP, ARCHIVE, ERASURE, MAINTENANCE, OPEN_FILES, LATE_CLAIM -> true;
      case EXPIRING_CERTIFICATE, EXPIRED_CERTIFICATE, UNUSABLE_CERTIFICATE -> true;
      default -> false;
    };
  }

  /** Whether each node's is a problem of its own, even if one node announces it for all. */
  boolean isListedPerNode() {
    return switch (this) {
      case RELOAD, HELD_RELOAD, RESTART_REQUIRED, DRAIN, FAILING_TARGET, TRACES -> true;
      case UNUSABLE_SOURCE, UNUSABLE_SINK -> true;
      default -> isPerNode();
    };
  }

  static List<String> types() {
    return Stream.of(values())
        .filter(kind -> kind != SINK_INCIDENT)
        .flatMap(TroubleKind::ownTypes)
        .toList();
  }

  Stream<String> ownTypes() {
    return Stream.concat(Stream.ofNullable(startType), Stream.ofNullable(endType));
  }

  /** The {@link Trouble#key} of one without a subject. */
  String key(@Nullable SourceRef source, @Nullable String sink) {
    return startType + (source == null ? "" : " " + source) + (sink == null ? "" : "/" + sink);
  }
}
