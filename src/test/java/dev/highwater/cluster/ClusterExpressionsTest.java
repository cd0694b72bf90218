package dev.highwater.cluster;

import dev.highwater.operator.ExpressionScenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class ClusterExpressionsTest {
  @Test
  void expressionsThatFailAtOneNodeAreFixedAndReplayedAtAnother() throws Exception {
    TestCluster cluster = TestCluster.shared();

    new ExpressionScenario(cluster.a().api(), cluster.b().provider(), cluster.consumer()).run();
  }
}
