package dev.highwater.ingest.tomcat;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Closes the listener and serves the remaining connections until they have ended.
 *
 * <p>Spring's graceful shutdown, which follows, waits only for requests that have reached a servlet
 * and drops every other connection, even one whose request has arrived. So it must find none left.
 * Each response closes its connection by now ({@link KeepAliveShutdownFlag}). Runs on the stopping
 * thread.
 */
public final class ConnectionDrainer implements SmartLifecycle {
  private static final Logger log = LoggerFactory.getLogger(ConnectionDrainer.class);

  /** Lets a request that is already on the network reach its keep-alive connection. */
  private static final Duration IDLE_DELAY = Duration.ofSeconds(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private final PublicPortCustomizer port;
  private final Duration timeout;
  private volatile boolean running;

  public ConnectionDrainer(PublicPortCustomizer port, Duration timeout) {
    this.port = port;
    this.timeout = timeout;
  }

  @Override
  public void start() {
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    PublicNioEndpoint endpoint = port.endpoint();
    if (endpoint == null || !endpoint.isRunning()) {
      return;
    }
    try {
      endpoint.closeListener();
    } catch (IOException e) {
      log.warn("Closing the listener of the public port failed: {}", e.toString());
    }
    long start = System.nanoTime();
    while (endpoint.openConnections() > 0 && !Thread.currentThread().isInterrupted()) {
      long elapsed = System.nanoTime() - start;
      if (elapsed >= timeout.toNanos()) {
        log.warn(
            "{} connections are still open at highwater.intake.shutdown-timeout; closing those"
                + " that have not sent their request headers.",
            endpoint.openConnections());
        return;
      }
      endpoint.endIdleHttp2Connections();
      if (elapsed >= IDLE_DELAY.toNanos()) {
        endpoint.closeIdleConnections(_ -> true);
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  /** A listener that was closed is not opened again. */
  @Override
  public boolean isPauseable() {
    return false;
  }

  /** After the grace period of the whole service, and before Spring's graceful shutdown. */
  @Override
  public int getPhase() {
    return DEFAULT_PHASE - 512;
  }
}
