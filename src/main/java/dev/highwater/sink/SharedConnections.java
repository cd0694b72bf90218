package dev.highwater.sink;

import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares one connection per endpoint among the sinks that deliver there. The first attempt opens
 * it. It is retired when it is idle or broken, when its last sink closes, or when a wait for it
 * times out; the next attempt then opens another.
 *
 * <p>Each {@link MessageClass} has such a connection, which opens and closes by the same rules.
 *
 * <p>A retired connection closes only after its last user releases it, so a short timeout in one
 * sink does not fail another's attempt. At most one connection exists per running attempt, plus one
 * per endpoint and class. Unused ones share a part of the heap; see {@link UnusedConnections}.
 *
 * <p>Thread-safe. Connecting and closing run on their own virtual threads. One more evicts idle
 * connections, and runs only while a connection exists.
 *
 * @param <K> the endpoint (address, credentials, permissions), compared by {@code equals}
 * @param <C> the connection
 */
public final class SharedConnections<K, C> {
  private static final Logger log = LoggerFactory.getLogger(SharedConnections.class);

  /** The kinds of connection that divide one share: HTTP/2, the brokers, and a second for Kafka. */
  private static final int KINDS = 8;

  private final String name;
  private final Duration idleTimeout;
  private final Connector<K, C> connector;

  private final ReentrantLock lock = new ReentrantLock();

  /** Signalled when a connection is retired. */
  private final Condition connectionRetired = lock.newCondition();

  /** Guarded by the lock, like everything in the endpoints and their links. */
  private final Map<EndpointId<K>, Endpoint> endpoints = new HashMap<>();

  /** Guarded by the lock. */
  private final UnusedConnections<Link> unused;

  /** Guarded by the lock. */
  private boolean evictorRunning;

  private record EndpointId<K>(K key, MessageClass messages) {}

  /** Opens and closes connections of one kind. Called on virtual threads. */
  public interface Connector<K, C> {
    /**
     * Connects within a bounded time. Interrupted when no attempt waits any longer; must then
     * return promptly and leave nothing open.
     */
    C connect(K key) throws Exception;

    /** Whether the connection is usable. Called under a lock, so it must not block. */
    boolean isOpen(C connection);

    /** Closes an unused, possibly broken connection within a bounded time. */
    void close(C connection) throws Exception;
  }

  /**
   * Creates an empty pool.
   *
   * @param name used in thread names
   * @param idleTimeout how long an unused connection stays open
   */
  public SharedConnections(String name, Duration idleTimeout, Connector<K, C> connector) {
    this(
        name, idleTimeout, HeapShares.PROCESS.of(Use.UNUSED_BROKER_CONNECTIONS) / KINDS, connector);
  }

  SharedConnections(
      String name, Duration idleTimeout, long maxUnusedBytes, Connector<K, C> connector) {
    this.unused = new UnusedConnections<>(name, maxUnusedBytes);
    this.name = name;
    this.idleTimeout = idleTimeout;
    this.connector = connector;
  }

  /** Registers a sink without connecting. Close the result when the sink closes. */
  public Membership join(K key) {
    lock.lock();
    try {
      Map<MessageClass, Endpoint> joined = new EnumMap<>(MessageClass.class);
      for (MessageClass messages : MessageClass.values()) {
        Endpoint endpoint =
            endpoints.computeIfAbsent(new EndpointId<>(key, messages), Endpoint::new);
        endpoint.members++;
        joined.put(messages, endpoint);
      }
      return new Membership(joined);
    } finally {
      lock.unlock();
    }
  }

  /** A sink's access to its endpoint. */
  public final class Membership implements AutoCloseable {
    private final Map<MessageClass, Endpoint> joined;

    /** Guarded by the lock. */
    private boolean left;

    private Membership(Map<MessageClass, Endpoint> joined) {
      this.joined = joined;
    }

    /**
     * Borrows the connection, opening it if needed. After a failure, the next call reconnects.
     *
     * @param timeout how long to wait; zero or less does not wait
     * @throws TimeoutException if the connection was not ready in time
     * @throws ExecutionException if connecting failed
     */
    public Loan borrow(Duration timeout)
        throws InterruptedException, TimeoutException, ExecutionException {
      return borrow(MessageClass.SMALL, timeout);
    }

    /**
     * Like {@link #borrow(Duration)}, for the connection of that class. If it cannot be opened, one
     * that is open serves instead, since the server may allow no more.
     */
    public Loan borrow(MessageClass messages, Duration timeout)
        throws InterruptedException, TimeoutException, ExecutionException {
      return awaitOrAnyOpen(take(messages, Endpoint::take), timeout);
    }

    /** The same for a new connection that is lent to nobody else, and closes with the loan. */
    public Loan borrowExclusive(Duration timeout)
        throws InterruptedException, TimeoutException, ExecutionException {
      return awaitOrAnyOpen(take(MessageClass.ISOLATED, Endpoint::takeExclusive), timeout);
    }

    private Loan awaitOrAnyOpen(Link link, Duration timeout)
        throws InterruptedException, TimeoutException, ExecutionException {
      try {
        return await(link, timeout);
      } catch (ExecutionException e) {
        Link other = e.getCause() instanceof Error ? null : takeAnyOpen();
        if (other == null) {
          throw e;
        }
        return await(other, timeout);
      }
    }

    private Loan await(Link link, Duration timeout)
        throws InterruptedException, TimeoutException, ExecutionException {
      boolean taken = false;
      try {
        C connection = link.future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        taken = true;
        return new Loan(link, connection);
      } catch (TimeoutException e) {
        retire(link);
        throw e;
      } finally {
        if (!taken) {
          release(link);
        }
      }
    }

    private Link take(MessageClass messages, Function<Endpoint, Link> take) {
      lock.lock();
      try {
        if (left) {
          throw new IllegalStateException("the sink is closed");
        }
        return take.apply(Objects.requireNonNull(joined.get(messages)));
      } finally {
        lock.unlock();
      }
    }

    /** Spares the connection of small messages if it can. */
    private @Nullable Link takeAnyOpen() {
      lock.lock();
      try {
        for (Endpoint endpoint : List.copyOf(joined.values()).reversed()) {
          Link link = endpoint.current;
          if (link != null && link.future.isDone() && !link.isBroken()) {
            link.addUser();
            return link;
          }
        }
        return null;
      } finally {
        lock.unlock();
      }
    }

    boolean hasLent(Loan loan) {
      return joined.containsValue(loan.link.endpoint);
    }

    /** Whether another sink has the same endpoint. */
    public boolean isShared() {
      lock.lock();
      try {
        return Objects.requireNonNull(joined.get(MessageClass.SMALL)).members > 1;
      } finally {
        lock.unlock();
      }
    }

    /** Unregisters the sink; the last one retires the connections. Idempotent. */
    @Override
    public void close() {
      lock.lock();
      try {
        if (!left) {
          left = true;
          joined.values().forEach(Endpoint::leave);
        }
      } finally {
        lock.unlock();
      }
    }
  }

  /** A connection in use, confined to one thread. */
  public final class Loan implements AutoCloseable {
    private final Link link;
    private final C connection;
    private boolean released;
    private long bufferBytes;

    private Loan(Link link, C connection) {
      this.link = link;
      this.connection = connection;
    }

    public C connection() {
      return connection;
    }

    /** Reports buffers that this user fills, and that the client keeps for later users. */
    public void usesBuffers(long bytes) {
      bufferBytes += bytes;
      link.peakBufferBytes.accumulateAndGet(link.bufferBytes.addAndGet(bytes), Math::max);
    }

    /** Retires the connection. It closes when its last user releases it. */
    public void discard() {
      retire(link);
    }

    @Override
    public void close() {
      if (!released) {
        released = true;
        link.bufferBytes.addAndGet(-bufferBytes);
        release(link);
      }
    }
  }

  private void retire(Link link) {
    lock.lock();
    try {
      link.retire();
    } finally {
      lock.unlock();
    }
  }

  private void release(Link link) {
    lock.lock();
    try {
      link.users--;
      link.unusedSince = System.nanoTime();
      link.closeIfUnused();
      if (link.users == 0 && !link.retired) {
        unused.add(link, link.peakBufferBytes.get()).forEach(Link::retire);
      }
    } finally {
      lock.unlock();
    }
  }

  /** A pending or open connection. Guarded by the lock, except for the future and the atomics. */
  private final class Link {
    private final Endpoint endpoint;
    private final CompletableFuture<C> future = new CompletableFuture<>();
    private final Thread connecting;
    private final AtomicLong bufferBytes = new AtomicLong();
    private final AtomicLong peakBufferBytes = new AtomicLong();
    private int users;
    private long unusedSince = System.nanoTime();
    private boolean retired;
    private boolean ended;

    Link(Endpoint endpoint) {
      this.endpoint = endpoint;
      this.connecting = thread("connect", this::connect);
    }

    /** Runs on its own thread. */
    private void connect() {
      try {
        connected(connector.connect(endpoint.id.key()));
      } catch (Throwable e) {
        // Includes Errors, so that waiters always wake.
        failed(e);
      }
    }

    private void connected(C connection) {
      lock.lock();
      try {
        future.complete(connection);
        if (ended) {
          // The connect was abandoned, but the interrupt came too late.
          thread("close", () -> close(connection)).start();
        }
      } finally {
        lock.unlock();
      }
    }

    private void failed(Throwable cause) {
      lock.lock();
      try {
        ended = true;
        retire();
        future.completeExceptionally(cause);
      } finally {
        lock.unlock();
      }
    }

    boolean isBroken() {
      return future.isDone()
          && (future.isCompletedExceptionally() || !connector.isOpen(future.resultNow()));
    }

    void addUser() {
      users++;
      unused.remove(this);
    }

    void retire() {
      retired = true;
      unused.remove(this);
      if (endpoint.current == this) {
        endpoint.current = null;
        connectionRetired.signalAll();
      }
      closeIfUnused();
    }

    void closeIfUnused() {
      if (!retired || users > 0 || ended) {
        return;
      }
      ended = true;
      if (future.isDone()) {
        C connection = future.resultNow();
        thread("close", () -> close(connection)).start();
      } else {
        connecting.interrupt();
      }
    }
  }

  /** Guarded by the lock. */
  private final class Endpoint {
    private final EndpointId<K> id;
    private int members;
    private @Nullable Link current;

    Endpoint(EndpointId<K> id) {
      this.id = id;
    }

    Link take() {
      Link link = current;
      if (link != null && link.isBroken()) {
        link.retire();
        link = null;
      }
      if (link == null) {
        link = new Link(this);
        link.connecting.start();
        // Publish after start(), so nobody waits for a thread that failed to start.
        current = link;
        startEvictor();
      }
      link.addUser();
      return link;
    }

    Link takeExclusive() {
      var link = new Link(this);
      link.connecting.start();
      link.addUser();
      link.retire();
      return link;
    }

    void leave() {
      members--;
      if (members == 0) {
        endpoints.remove(id, this);
        if (current != null) {
          current.retire();
        }
      }
    }

    /** Retires an idle or broken connection. Returns the nanoseconds until the next check. */
    long evictIdle(long now) {
      Link link = current;
      if (link == null || link.users > 0) {
        return idleTimeout.toNanos();
      }
      long left = idleTimeout.toNanos() - (now - link.unusedSince);
      if (left <= 0 || link.isBroken()) {
        link.retire();
      }
      return Math.max(left, 1);
    }
  }

  private void close(C connection) {
    try {
      connector.close(connection);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      // The message may quote the peer.
      log.debug("Failed to close a {} connection: {}", name, e.getClass().getName());
    }
  }

  private Thread thread(String role, Runnable task) {
    return Thread.ofVirtual().name("highwater-" + name + "-" + role).unstarted(task);
  }

  /** The caller holds the lock. */
  private void startEvictor() {
    if (!evictorRunning) {
      thread("idle", this::evictIdle).start();
      evictorRunning = true;
    }
  }

  private void evictIdle() {
    lock.lock();
    try {
      long next = idleTimeout.toNanos();
      while (endpoints.values().stream().anyMatch(endpoint -> endpoint.current != null)) {
        connectionRetired.awaitNanos(next);
        long now = System.nanoTime();
        next = endpoints.values().stream().mapToLong(e -> e.evictIdle(now)).min().orElse(1);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      evictorRunning = false;
      lock.unlock();
    }
  }
}
