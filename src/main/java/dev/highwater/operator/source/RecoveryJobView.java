package dev.highwater.operator.source;

import dev.highwater.hook.MissedDelivery;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.source.RecoverySettings;
import dev.highwater.store.codec.RecoveryProgressValue.Job;
import dev.highwater.store.codec.RecoveryProgressValue.JobState;
import dev.highwater.store.codec.RecoveryRequestValue;
import dev.highwater.store.codec.RecoveryValue;
import dev.highwater.store.codec.UnlistedEventValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recovery of a period that an operator has asked for.
 *
 * @param state running, done, failed or cancelled
 * @param compared how many events the provider lists in the period
 * @param missing how many of them the source lacked
 * @param requested how many of those have been requested so far
 * @param pending how many are being requested
 * @param abandoned how many did not arrive although they were requested
 * @param error why calls fail, or else why an abandoned event last failed, or why the list is
 *     incomplete
 * @param missingIds up to 100 events that have not arrived
 * @param warnings what to know before events are requested
 */
@OpenApiName("Recovery.Job")
record RecoveryJobView(
    String state,
    Instant requestedAt,
    Instant since,
    Instant until,
    boolean dryRun,
    long compared,
    long missing,
    long requested,
    long pending,
    long recovered,
    long abandoned,
    @Nullable String error,
    List<String> missingIds,
    List<String> warnings) {
  private static final int MAX_IDS = 100;

  static RecoveryJobView of(
      RecoveryRequestValue request,
      Job job,
      @Nullable UnlistedEventValue unlisted,
      RecoverySettings settings) {
    RecoveryValue work = job.work();
    return new RecoveryJobView(
        job.state().name().toLowerCase(Locale.ROOT),
        Instant.ofEpochMilli(request.requestedAt()),
        Instant.ofEpochMilli(request.since()),
        Instant.ofEpochMilli(request.until()),
        request.dryRun(),
        job.compared(),
        job.missing(),
        work.recovered()
            + work.abandoned()
            + work.deliveries().stream()
                .filter(one -> one.isPending() && one.attempts() > 0)
                .count(),
        request.dryRun() ? 0 : work.pending(),
        work.recovered(),
        work.abandoned(),
        errorOf(work, job.state() == JobState.DONE ? unlisted : null),
        work.missingIds().limit(MAX_IDS).toList(),
        warnings(request, settings));
  }

  private static @Nullable String errorOf(
      RecoveryValue work, @Nullable UnlistedEventValue unlisted) {
    Stream<String> failures =
        work.deliveries().stream()
            .filter(one -> one.state() == MissedDelivery.State.ABANDONED)
            .map(MissedDelivery::failure);
    return Stream.concat(Stream.of(work.error()), failures)
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse(unlisted == null ? null : unlisted.describe());
  }

  private static List<String> warnings(RecoveryRequestValue request, RecoverySettings settings) {
    List<String> warnings = new ArrayList<>();
    warnings.add(
        "An event that was delivered and then lost comes with a new webhook-id, so consumers should"
            + " deduplicate by the provider's event id.");
    warnings.add(
        "An event can return if it was erased before 1.2.0, or after a backup that you then restored.");
    long age = request.requestedAt() - request.since();
    if (request.force() && age > settings.dedupeWindow().toMillis()) {
      warnings.add(
          "Beyond the dedupe window, a hook that retention has removed is delivered again.");
    }
    if (age > settings.listedFor().toMillis()) {
      warnings.add(
          "%s lists at most the last %d days, so nothing older is compared."
              .formatted(settings.provider(), settings.listedFor().toDays()));
    }
    return warnings;
  }
}
