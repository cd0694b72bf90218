package dev.highwater.source.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.SourceRef;
import dev.highwater.source.Provider;
import dev.highwater.source.ProviderRegistry;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class OutageDefaultTest {
  private static boolean storesLocally(String type, Map<String, String> more) {
    Map<String, String> settings = new HashMap<>(more);
    settings.putAll(Map.of("type", type, "secrets[0]", "a-long-enough-secret"));
    return SourceFixture.parse(SourceRef.of("shop"), settings).storesLocallyOnOutage();
  }

  @Test
  void onlyAProviderThatNeverRetriesIsAcceptedWithOneCopy() {
    assertThat(storesLocally("github", Map.of())).isTrue();
    assertThat(storesLocally("stripe", Map.of())).isFalse();
    assertThat(ProviderRegistry.types().stream().map(ProviderRegistry::get))
        .filteredOn(Provider::neverRetries)
        .map(Provider::type)
        .containsExactlyInAnyOrder(
            "forgejo", "gitea", "github", "gitlab", "sentry", "twilio", "woocommerce");
  }

  @Test
  void aSourceWithRecoveryWaitsForTwoCopies() {
    var recovery =
        Map.of(
            "recovery.repository", "acme/shop", "recovery.hook-id", "1", "recovery.token", "t0ken");

    assertThat(storesLocally("github", recovery)).isFalse();
  }

  @Test
  void aStatedSettingWins() {
    assertThat(storesLocally("github", Map.of("on-outage", "refuse"))).isFalse();
    assertThat(storesLocally("stripe", Map.of("on-outage", "local"))).isTrue();
  }
}
