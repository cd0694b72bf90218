package dev.highwater.operator.audit;

import dev.highwater.operator.http.ApiPage;
import dev.highwater.operator.http.ApiTimestamps;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.TenantRule;
import dev.highwater.store.StoreException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the audit log. */
@OpenApiName("Audit")
@RestController
final class AuditController {
  private final AuditReader log;

  AuditController(AuditReader log) {
    this.log = log;
  }

  /**
   * A request that changed state or revealed a body or secret. A corrupt entry has only {@code id}.
   *
   * @param name the caller's name
   * @param address the caller's network address
   * @param path the request path, with parameters if the request succeeded
   * @param status the HTTP response status
   * @param node the node that handled the request; only in a cluster
   */
  @OpenApiName("Audit.Entry")
  record AuditEntryView(
      long id,
      @Nullable Instant at,
      @Nullable String name,
      @Nullable String role,
      @Nullable String address,
      @Nullable String method,
      @Nullable String path,
      @Nullable Integer status,
      @Nullable String node) {
    static AuditEntryView of(AuditPage.StoredEntry row) {
      AuditEntry call = row.entry();
      return call == null
          ? new AuditEntryView(row.number(), null, null, null, null, null, null, null, row.node())
          : new AuditEntryView(
              row.number(),
              ApiTimestamps.of(row.at()),
              call.name(),
              call.role(),
              call.address(),
              call.method(),
              call.path(),
              call.status(),
              row.node());
    }
  }

  /** Lists audit entries, newest first. They record changes and access to bodies and secrets. */
  @OpenApiName("listAudit")
  @GetMapping("/api/v1/audit")
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.REFUSED)
  ApiPage<AuditEntryView> list(
      @RequestParam(defaultValue = ApiPage.DEFAULT_LIMIT) int limit,
      @RequestParam(required = false) @Nullable String cursor)
      throws StoreException {
    AuditPage page = log.page(ApiPage.parseCursor(cursor, Long.MAX_VALUE), ApiPage.limit(limit));
    return new ApiPage<>(
        page.rows().stream().map(AuditEntryView::of).toList(), ApiPage.cursorOf(page.next()));
  }
}
