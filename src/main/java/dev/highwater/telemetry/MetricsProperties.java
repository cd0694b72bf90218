package dev.highwater.telemetry;

import dev.highwater.hook.SourceRef;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for optional metrics.
 *
 * @param detail the tenants that get their own traffic and latency series; at most 100, because
 *     each adds a histogram
 */
@ConfigurationProperties("highwater.metrics")
record MetricsProperties(@DefaultValue List<String> detail) {
  private static final int MAX_TENANTS = 100;

  MetricsProperties {
    detail = detail.stream().distinct().toList();
    if (detail.size() > MAX_TENANTS) {
      throw new IllegalArgumentException(
          "highwater.metrics.detail must name at most "
              + MAX_TENANTS
              + " tenants, not "
              + detail.size());
    }
    for (String tenant : detail) {
      if (!SourceRef.isName(tenant)) {
        throw new IllegalArgumentException(
            "highwater.metrics.detail must name tenants: " + SourceRef.NAME_RULE);
      }
    }
  }
}
