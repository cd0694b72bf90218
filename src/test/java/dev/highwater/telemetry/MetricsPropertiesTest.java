package dev.highwater.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class MetricsPropertiesTest {
  @Test
  void deduplicatesAndValidatesTenantNames() {
    assertThat(new MetricsProperties(List.of("acme", "acme", "globex")).detail())
        .containsExactly("acme", "globex");
    assertThatThrownBy(() -> new MetricsProperties(List.of("*")))
        .hasMessageStartingWith("highwater.metrics.detail must name tenants: use 1 to 63");
  }

  @Test
  void rejectsMoreThan100Tenants() {
    List<String> many = IntStream.range(0, 101).mapToObj(i -> "t" + i).toList();

    assertThatThrownBy(() -> new MetricsProperties(many))
        .hasMessage("highwater.metrics.detail must name at most 100 tenants, not 101");
  }
}
