package dev.highwater.sink.redis;

import dev.highwater.sink.egress.EgressDialer;
import dev.highwater.sink.redis.RedisConnectionKey.Login;
import io.lettuce.core.protocol.CommandType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Connects and logs in to one endpoint's servers, configured or announced, under its egress policy.
 * Thread-safe.
 */
final class RedisDialer {

  /** For each step, where waiting for a silent server would delay the move to another. */
  private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(2);

  private static final int MAX_REPLY_BYTES = 256 * 1024;

  /** Fits the slot map of a cluster in which no two neighbouring slots share a node. */
  private static final int MAX_CLUSTER_REPLY_BYTES = 4 * 1024 * 1024;

  private final RedisConnectionKey endpoint;
  private final EgressDialer dialer;
  private final RedisThreads threads;

  RedisDialer(RedisConnectionKey endpoint, EgressDialer dialer, RedisThreads threads) {
    this.endpoint = endpoint;
    this.dialer = dialer;
    this.threads = threads;
  }

  /** Uses the first of the node's addresses that accepts. */
  RedisConnection open(RedisNode node, @Nullable Login login)
      throws IOException, InterruptedException {
    try {
      return dialer.open(
          node.host(),
          node.port(),
          endpoint.egress(),
          address -> open(node, address, login),
          _ -> false);
    } catch (IOException | InterruptedException | RuntimeException e) {
      throw e;
    } catch (Exception undeclared) {
      throw new IllegalStateException(undeclared);
    }
  }

  /** Lets the next connection begin at another address of the name, which may be the primary. */
  void passOver(RedisConnection replica) {
    dialer.passOver(replica.server());
  }

  private RedisConnection open(RedisNode node, InetAddress address, @Nullable Login login)
      throws IOException, InterruptedException {
    RedisConnection connection = connect(node, address);
    try {
      logIn(connection, login);
      return connection;
    } catch (IOException | InterruptedException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  private RedisConnection connect(RedisNode node, InetAddress address)
      throws IOException, InterruptedException {
    var target = new InetSocketAddress(address, node.port());
    try {
      return connect(target, node.host());
    } catch (SSLException e) {
      // Managed clusters announce addresses, and present the certificate of their public name.
      if (node.isLiteral() && !endpoint.seeds().contains(node)) {
        return connect(target, endpoint.seeds().getFirst().host());
      }
      throw e;
    }
  }

  private RedisConnection connect(InetSocketAddress target, String name)
      throws IOException, InterruptedException {
    SSLEngine engine =
        endpoint.tls() ? dialer.using(endpoint.bundle()).tlsEngine(name, target.getPort()) : null;
    var connection =
        new RedisConnection(
            threads,
            engine,
            endpoint.hasFailover() ? FAILOVER_TIMEOUT : EgressDialer.CONNECT_TIMEOUT,
            endpoint.topology() instanceof RedisConnectionKey.Cluster
                ? MAX_CLUSTER_REPLY_BYTES
                : MAX_REPLY_BYTES);
    try {
      connection.connect(target);
      if (engine != null) {
        EgressDialer.finishNameCheck(engine.getSession(), name);
      }
      return connection;
    } catch (IOException | InterruptedException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  private static void logIn(RedisConnection connection, @Nullable Login login)
      throws IOException, InterruptedException {
    if (login != null) {
      String username = login.username();
      RedisReply reply =
          username == null
              ? connection.execute(CommandType.AUTH, login.password())
              : connection.execute(CommandType.AUTH, username, login.password());
      if (reply instanceof RedisReply.ErrorReply error) {
        if (RedisRefusedException.isUnknownCommand(error)) {
          throw new RedisRefusedException(RedisRefusedException.NO_AUTH_COMMAND);
        }
        boolean isPasswordError =
            error.code().equals("ERR") && error.message().contains("password");
        throw new RedisRefusedException(
            isPasswordError ? RedisRefusedException.AUTH_FAILED : error.code());
      }
    }
    // An ACL may forbid this command. A missing password must still be detected here: before
    // login, the server treats a command as long as XADD as a protocol error.
    if (connection.execute(CommandType.CLIENT, "SETNAME", "highwater")
            instanceof RedisReply.ErrorReply error
        && (error.code().equals("NOAUTH") || error.code().equals("DENIED"))) {
      throw new RedisRefusedException(error.code());
    }
  }
}
