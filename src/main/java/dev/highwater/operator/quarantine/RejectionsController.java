package dev.highwater.operator.quarantine;

import dev.highwater.hook.SourceRef;
import dev.highwater.ingest.rejection.Rejection;
import dev.highwater.ingest.rejection.RejectionLog;
import dev.highwater.ingest.rejection.RejectionQuery;
import dev.highwater.ingest.rejection.RejectionReader;
import dev.highwater.operator.http.ApiException;
import dev.highwater.operator.http.ApiPage;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.security.AuthenticatedCaller;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.TenantRule;
import dev.highwater.store.StoreException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists the requests that the public port has recently refused. */
@OpenApiName("Rejections")
@RestController
@RequestMapping("/api/v1/rejections")
final class RejectionsController {

  private final RejectionLog local;
  private final RejectionReader all;

  RejectionsController(RejectionLog local, RejectionReader all) {
    this.local = local;
    this.all = all;
  }

  /**
   * A refused request and its repeats.
   *
   * @param at when it was last refused
   * @param count how often it was refused since {@code firstAt}
   * @param source the source that the URL names, which may not exist
   * @param client the sender's address
   * @param code the response's error code
   * @param reason why verification failed, otherwise the code
   * @param hint the likely cause
   * @param node with wal: dual, the node that refused it
   */
  @OpenApiName("Rejections.Item")
  record RejectionView(
      Instant at,
      Instant firstAt,
      long count,
      @Nullable String tenant,
      @Nullable String source,
      String client,
      String method,
      int status,
      String code,
      String reason,
      @Nullable String hint,
      @Nullable String node) {

    static RejectionView of(Rejection rejection) {
      Rejection.Details details = rejection.details();
      SourceRef ref = details.source();
      return new RejectionView(
          Instant.ofEpochMilli(rejection.lastAt()),
          Instant.ofEpochMilli(rejection.firstAt()),
          rejection.count(),
          ref == null ? null : ref.tenant(),
          ref == null ? null : ref.name(),
          details.client(),
          details.method(),
          details.status(),
          details.code(),
          details.reason(),
          details.hint(),
          rejection.node());
    }
  }

  /**
   * A page of rejections, newest first.
   *
   * @param next the {@code cursor} for the next page; absent on the last page
   * @param partial whether other nodes' rejections are missing because the database is unavailable
   */
  @OpenApiName("Rejections.Page")
  record RejectionPage(List<RejectionView> items, @Nullable String next, boolean partial) {

    static RejectionPage of(List<Rejection> found, int limit, boolean partial) {
      Rejection last = found.size() > limit ? found.get(limit - 1) : null;
      return new RejectionPage(
          found.stream().limit(limit).map(RejectionView::of).toList(),
          last == null ? null : last.lastAt() + "-" + last.id(),
          partial);
    }
  }

  /** Lists recent rejections, newest first. The reason may also be an error code. */
  @OpenApiName("listRejections")
  @GetMapping
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.FILTERED)
  RejectionPage list(
      @RequestParam(required = false) @Nullable String tenant,
      @RequestParam(required = false) @Nullable String source,
      @RequestParam(required = false) @Nullable String reason,
      @RequestParam(defaultValue = ApiPage.DEFAULT_LIMIT) int limit,
      @RequestParam(required = false) @Nullable String cursor) {
    if (reason != null && !reason.matches("[a-z_]{1,64}")) {
      throw ApiException.invalid("reason must be a code such as no_match or rate_limited.");
    }
    long[] position = parseCursor(cursor);
    var query =
        new RejectionQuery(
            AuthenticatedCaller.currentTenants().narrowedTo(tenant),
            source,
            reason,
            position[0],
            position[1],
            ApiPage.limit(limit) + 1);
    try {
      return RejectionPage.of(all.list(query), limit, false);
    } catch (StoreException e) {
      // A database outage causes rejections, so this is when they are wanted most.
      return RejectionPage.of(local.list(query), limit, true);
    }
  }

  private static long[] parseCursor(@Nullable String cursor) {
    if (cursor == null) {
      return new long[] {Long.MAX_VALUE, 0};
    }
    int dash = cursor.indexOf('-');
    try {
      return new long[] {
        Long.parseLong(cursor.substring(0, Math.max(0, dash))),
        Long.parseLong(cursor.substring(dash + 1))
      };
    } catch (NumberFormatException e) {
      throw ApiPage.invalidCursor();
    }
  }
}
