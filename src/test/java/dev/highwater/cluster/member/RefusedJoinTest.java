package dev.highwater.cluster.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.cluster.TestCluster;
import dev.highwater.cluster.TestNode;
import dev.highwater.cluster.TestPostgres;
import dev.highwater.task.BackgroundTask;
import dev.highwater.task.TaskStatus;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class RefusedJoinTest {

  @Test
  void theHeartbeatKeepsFailingUntilTheDatabaseIsDurableAgain() {
    try (var server = TestPostgres.startPrivate();
        var cluster = new TestCluster(server.createDatabase())) {
      TestNode node = cluster.a().start();
      TaskStatus heartbeat =
          node.context().getBean("heartbeatTask", BackgroundTask.class).taskStatus();
      MemberSession session = node.bean(MemberSession.class);
      cluster.database().execute("ALTER SYSTEM SET fsync = off");
      server.stop();
      await().until(() -> session.current() == null);
      server.start();

      await().until(() -> String.valueOf(session.lastFailure()).contains("fsync = off"));
      await()
          .pollInterval(Duration.ofMillis(10))
          .during(Duration.ofSeconds(1))
          .until(heartbeat::isFailing);
      assertThat(node.status()).contains("fsync = off");

      cluster.database().execute("ALTER SYSTEM RESET fsync");
      cluster.database().execute("SELECT pg_reload_conf()");
      await().until(() -> !heartbeat.isFailing());
      cluster.consumer().awaitDelivery(node.send("shop", "afterwards"));
    }
  }
}
