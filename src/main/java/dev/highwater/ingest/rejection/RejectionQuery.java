package dev.highwater.ingest.rejection;

import dev.highwater.hook.SourceRef;
import dev.highwater.hook.Tenants;
import org.jspecify.annotations.Nullable;

/**
 * Selects the rejections that sort after a position. A null filter matches all.
 *
 * @param reason a reason or an error code
 */
public record RejectionQuery(
    Tenants tenants,
    @Nullable String source,
    @Nullable String reason,
    long beforeAt,
    long beforeId,
    int limit) {

  boolean matches(Rejection rejection) {
    Rejection.Details details = rejection.details();
    SourceRef ref = details.source();
    return tenants.includes(ref == null ? null : ref.tenant())
        && (source == null || (ref != null && source.equals(ref.name())))
        && (reason == null || reason.equals(details.reason()) || reason.equals(details.code()))
        && (rejection.lastAt() < beforeAt
            || (rejection.lastAt() == beforeAt && rejection.id() < beforeId));
  }
}
