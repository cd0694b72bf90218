package dev.highwater.source.registry.limit;

import static dev.highwater.source.registry.RegistryRig.document;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.source.RateLimit;
import dev.highwater.source.registry.RegistryRig;
import dev.highwater.source.registry.limit.TenantLimitChangeResult.Conflict;
import dev.highwater.source.registry.limit.TenantLimitChangeResult.Done;
import dev.highwater.source.registry.limit.TenantLimitChangeResult.Invalid;
import dev.highwater.source.registry.limit.TenantLimitChangeResult.NotFound;
import dev.highwater.source.registry.limit.TenantLimitChangeResult.Refused;
import dev.highwater.store.codec.RegistryKeyCodec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests stored overrides of tenant rate limits. */
@Tag("fast")
class TenantRateLimitOverridesTest {
  private static final RateLimit CONFIGURED = new RateLimit(5, 0, Duration.ofSeconds(10));
  private static final RateLimit STORED = new RateLimit(7, 2048, Duration.ofSeconds(30));
  private static final byte[] DOCUMENT =
      document("{'hooks-per-second': 7, 'bytes-per-second': '2KB', 'burst': '30s'}");

  @TempDir Path home;

  @Test
  void storedLimitOverridesConfigurationUntilDeleted() throws Exception {
    var rig = RegistryRig.fresh(home);
    assertThat(rig.limits.of("acme", CONFIGURED)).isEqualTo(CONFIGURED);
    var set = (Done) rig.limits.put("acme", DOCUMENT, OptionalLong.empty());
    assertThat(rig.limits.of("acme", CONFIGURED)).isEqualTo(STORED);
    assertThat(rig.limits.of("other", null)).isNull();
    rig.close();
    try (var next = rig.restart()) {
      assertThat(next.limits.of("acme", null)).isEqualTo(STORED);
      assertThat(next.limits.read("acme"))
          .isEqualTo(new TenantRateLimitOverrides.Stored(set.revision(), STORED));
      assertThat(next.limits.delete("acme", OptionalLong.of(set.revision() + 1)))
          .isEqualTo(new Conflict(set.revision()));
      assertThat(next.limits.delete("acme", OptionalLong.empty())).isEqualTo(set);
      assertThat(next.limits.of("acme", CONFIGURED)).isEqualTo(CONFIGURED);
      assertThat(next.limits.delete("acme", OptionalLong.empty())).isEqualTo(new NotFound());
      assertThat(next.limits.put("acme", DOCUMENT, OptionalLong.of(set.revision())))
          .isEqualTo(new NotFound());
      assertThat(next.limits.put("acme", DOCUMENT, OptionalLong.empty())).isNotEqualTo(set);
    }
  }

  @Test
  void failedSyncRollsBackLimit() throws Exception {
    try (var rig = RegistryRig.fresh(home)) {
      rig.path.disk.failNextSync("Input/output error");
      assertThat(rig.limits.put("acme", DOCUMENT, OptionalLong.empty()))
          .isEqualTo(new Refused(new IntakeResult.Refused(IngestErrorCode.STORE_UNAVAILABLE)));
      rig.path.awaitOpen();
      assertThat(rig.limits.of("acme", CONFIGURED)).isEqualTo(CONFIGURED);
      assertThat(rig.has(RegistryKeyCodec.tenantLimit("acme"))).isFalse();
    }
  }

  @Test
  void validatesLikeConfiguration() throws Exception {
    try (var rig = RegistryRig.fresh(home)) {
      assertThat(invalid(rig, "acme", "{}").problem()).contains("limits nothing");
      assertThat(invalid(rig, "acme", "{'hooks-per-second': 0}").problem())
          .contains("limits nothing");
      assertThat(invalid(rig, "acme", "{'hooks-per-second': -1}").key())
          .isEqualTo("hooks-per-second");
      assertThat(invalid(rig, "acme", "{'hooks-per-secund': 1}").key())
          .isEqualTo("hooks-per-secund");
      assertThat(invalid(rig, "Acme", "{'hooks-per-second': 1}").problem())
          .contains("is not a tenant name");
    }
  }

  private static Invalid invalid(RegistryRig rig, String tenant, String json) {
    TenantLimitChangeResult outcome = rig.limits.put(tenant, document(json), OptionalLong.empty());
    assertThat(outcome).isInstanceOf(Invalid.class);
    return (Invalid) outcome;
  }
}
