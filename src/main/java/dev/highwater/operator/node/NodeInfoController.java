package dev.highwater.operator.node;

import dev.highwater.hook.BasePath;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.peers.ClusterInspector;
import dev.highwater.operator.peers.ClusterStatus;
import dev.highwater.operator.security.AuthenticatedCaller;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.TenantRule;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.Ssl;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Reports the node's version and public endpoint. */
@OpenApiName("Node")
@RestController
final class NodeInfoController {
  private final Environment environment;
  private final ClusterInspector cluster;

  NodeInfoController(Environment environment, ClusterInspector cluster) {
    this.cluster = cluster;
    this.environment = environment;
  }

  /**
   * Information about a node.
   *
   * @param version the Highwater version; absent when not running from the jar
   * @param publicPort the port that receives hooks; a load balancer may expose another
   * @param publicTls whether that port uses TLS
   * @param basePath the path prefix of the public port; empty by default
   * @param member the node's label in its cluster; absent with wal: local
   */
  @OpenApiName("Node.Shown")
  record NodeView(
      @Nullable String version,
      int publicPort,
      boolean publicTls,
      String basePath,
      @Nullable String member) {}

  /** Returns the node's version, public port and base path. */
  @OpenApiName("nodeNode")
  @GetMapping("/api/v1/node")
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.OPEN)
  NodeView node() {
    int configured = environment.getProperty("server.port", Integer.class, 8080);
    return new NodeView(
        NodeInfoController.class.getPackage().getImplementationVersion(),
        environment.getProperty("local.server.port", Integer.class, configured),
        Ssl.isEnabled(Binder.get(environment).bind("server.ssl", Ssl.class).orElse(null)),
        BasePath.of(environment::getProperty),
        cluster
            .find()
            .filter(_ -> AuthenticatedCaller.currentTenants().isAll())
            .map(ClusterStatus::node)
            .orElse(null));
  }
}
