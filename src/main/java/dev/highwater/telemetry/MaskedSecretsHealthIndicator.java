package dev.highwater.telemetry;

import dev.highwater.hook.SourceRef;
import dev.highwater.source.registry.StoredSourceService;
import java.util.List;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * The component {@code sources}: names the stored sources that hold a mask instead of a value. It
 * is always up, because the other sources must keep receiving hooks.
 */
final class MaskedSecretsHealthIndicator implements HealthIndicator {
  private static final int MAX_NAMES = 100;

  private final StoredSourceService sources;

  MaskedSecretsHealthIndicator(StoredSourceService sources) {
    this.sources = sources;
  }

  @Override
  public Health health() {
    List<SourceRef> damaged = sources.damaged();
    return Health.up()
        .withDetail("damagedCount", damaged.size())
        .withDetail("damaged", damaged.stream().limit(MAX_NAMES).map(SourceRef::toString).toList())
        .build();
  }
}
