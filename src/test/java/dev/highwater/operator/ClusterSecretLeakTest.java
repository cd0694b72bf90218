package dev.highwater.operator;

import dev.highwater.cluster.TestCluster;
import org.junit.jupiter.api.Tag;

/** One node receives the hooks and the other is asked for them. */
@Tag("full")
class ClusterSecretLeakTest extends SecretLeakConformance {

  private final TestCluster cluster = TestCluster.shared();

  @Override
  TestApiClient api() {
    return cluster.b().api();
  }

  @Override
  TestApiClient provider() {
    return cluster.a().provider();
  }
}
