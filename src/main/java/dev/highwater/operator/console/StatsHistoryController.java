package dev.highwater.operator.console;

import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.TenantRule;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the last hour of statistics for charts. The history is lost on restart. */
@OpenApiName("History")
@RestController
public final class StatsHistoryController {
  private final StatsHistory history;

  StatsHistoryController(StatsHistory history) {
    this.history = history;
  }

  /**
   * A time series of node statistics.
   *
   * @param seconds the length of each sample's interval
   * @param samples the samples, oldest first
   */
  @OpenApiName("History.Shown")
  record HistoryView(int seconds, List<StatsHistory.Sample> samples) {}

  /** Returns the last hour of statistics, or the samples after {@code since}. */
  @OpenApiName("historyHistory")
  @GetMapping("/api/v1/history")
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.REFUSED)
  HistoryView history(@RequestParam(required = false) @Nullable Instant since) {
    return new HistoryView(
        StatsHistory.INTERVAL_SECONDS, history.after(since == null ? Instant.EPOCH : since));
  }
}
