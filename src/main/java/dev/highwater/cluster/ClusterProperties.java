package dev.highwater.cluster;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of {@code wal: dual}.
 *
 * @param url the database, as a JDBC URL or a postgres:// URI
 * @param username the database user, unless the URL names one
 * @param password that user's password, or file: and a path
 * @param node this node's label; the host name by default
 * @param takeoverAfter how long a heartbeat may stand still before peers take over, 2 s to 1 h
 */
@ConfigurationProperties("highwater.cluster")
public record ClusterProperties(
    @Nullable String url,
    @Nullable String username,
    @Nullable String password,
    @Nullable String node,
    @DefaultValue("30s") Duration takeoverAfter) {
  public ClusterProperties {
    if (takeoverAfter.compareTo(Duration.ofSeconds(2)) < 0
        || takeoverAfter.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException(
          "highwater.cluster.takeover-after must be 2s to 1h, not " + takeoverAfter);
    }
  }

  /** This node's label. */
  public String nodeName() {
    if (node != null && !node.isBlank()) {
      return node;
    }
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return Objects.requireNonNullElse(System.getenv("HOSTNAME"), "unnamed");
    }
  }

  /** Omits the URL and the password, which are secrets. */
  @Override
  public String toString() {
    return "cluster settings";
  }
}
