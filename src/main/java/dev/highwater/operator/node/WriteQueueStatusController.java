package dev.highwater.operator.node;

import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.peers.ClusterInspector;
import dev.highwater.operator.peers.ClusterStatus;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.TenantRule;
import dev.highwater.queue.WriteQueueStatusReader;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Reports the state of the write path. Reads only counters, so it responds while the disk hangs.
 */
@OpenApiName("Queue")
@RestController
final class WriteQueueStatusController {
  private final WriteQueueStatusReader queue;
  private final ClusterInspector cluster;

  WriteQueueStatusController(WriteQueueStatusReader queue, ClusterInspector cluster) {
    this.queue = queue;
    this.cluster = cluster;
  }

  /** Returns the state of the write path, including whether hooks are accepted. */
  @OpenApiName("queueQueue")
  @GetMapping("/api/v1/queue")
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.REFUSED)
  WriteQueueStatusView queue() {
    return WriteQueueStatusView.of(queue, cluster.find().map(ClusterStatus::node).orElse(null));
  }
}
