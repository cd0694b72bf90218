package dev.highwater.sink;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Moves one sink on to its next URL. The sinks that shared its connection stay, since their queues
 * may work, and the next URL may be a standby. Thread-safe; it joins at most one endpoint per URL.
 */
public final class BrokerFailover<K, C> implements AutoCloseable {
  private final List<BrokerUrl> servers;
  private final Function<HostRotation<BrokerUrl>, SharedConnections<K, C>.Membership> join;

  /** By the index of their first URL. Guarded by this, and empty once closed. */
  private final Map<Integer, SharedConnections<K, C>.Membership> joined = new HashMap<>();

  private volatile SharedConnections<K, C>.Membership current;

  public BrokerFailover(
      HostRotation<BrokerUrl> servers,
      Function<HostRotation<BrokerUrl>, SharedConnections<K, C>.Membership> join) {
    this.servers = servers.all();
    this.join = join;
    current = join.apply(servers);
    joined.put(0, current);
  }

  public SharedConnections<K, C>.Membership endpoint() {
    return current;
  }

  /** Leaves the server of this loan, unless the sink has moved since it took the loan. */
  public synchronized void leave(ConnectedBroker server, SharedConnections<K, C>.Loan loan) {
    SharedConnections<K, C>.Membership before = current;
    if (joined.isEmpty() || !before.hasLent(loan)) {
      return;
    }
    current =
        joined.computeIfAbsent(
            (servers.indexOf(server.url()) + 1) % servers.size(), this::joinFrom);
    if (current.hasLent(loan)) {
      // As with a single URL, where DNS or a load balancer may offer another server.
      server.passOver();
      loan.discard();
    }
  }

  private SharedConnections<K, C>.Membership joinFrom(int first) {
    List<BrokerUrl> rotated = new ArrayList<>(servers);
    Collections.rotate(rotated, -first);
    return join.apply(new HostRotation<>(rotated));
  }

  @Override
  public synchronized void close() {
    for (var endpoint : joined.values()) {
      endpoint.close();
    }
    joined.clear();
  }
}
