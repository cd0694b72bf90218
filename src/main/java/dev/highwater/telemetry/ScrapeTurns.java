package dev.highwater.telemetry;

import dev.highwater.operator.http.ApiException;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.coyote.CloseNowException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpOutputMessage;

/**
 * Lets one scrape run at a time, because each holds a snapshot of all metrics until it is sent. A
 * slow scraper may take as long as it likes unless another one asks for the turn.
 *
 * <p>Thread-safe. The request thread that has the turn owns its stream and ends it itself; other
 * threads only wait or set {@link #refusedAnother}.
 */
final class ScrapeTurns {
  private static final Logger log = LoggerFactory.getLogger(ScrapeTurns.class);

  /** Half of Prometheus's default timeout, which leaves the rest for the scrape. */
  static final Duration MAX_WAIT = Duration.ofSeconds(5);

  static final Duration SLOW_SCRAPER_GRACE = Duration.ofSeconds(20);

  /** A waiting scrape takes one of the operator port's threads, which the API needs too. */
  private static final int MAX_WAITING = 8;

  /** The work of one scrape. */
  interface Body {
    void writeTo(OutputStream out) throws IOException;
  }

  private final Semaphore places = new Semaphore(MAX_WAITING);
  private final Semaphore turn = new Semaphore(1, true);
  private final Duration maxWait;
  private final LongSupplier nanoTime;

  /** Set during the current turn. A scraper that writes rarely might never see another waiting. */
  private volatile boolean refusedAnother;

  ScrapeTurns(Duration maxWait, LongSupplier nanoTime) {
    this.maxWait = maxWait;
    this.nanoTime = nanoTime;
  }

  /** Writes the body in its turn, or throws {@link ApiException} with the response untouched. */
  void inTurn(HttpOutputMessage response, Body body) throws IOException {
    if (!awaitTurn()) {
      refusedAnother = true;
      throw ApiException.busy("Other scrapes are running on this node. Try again.");
    }
    try {
      refusedAnother = false;
      body.writeTo(new YieldingStream(response.getBody()));
    } finally {
      turn.release();
    }
  }

  private boolean awaitTurn() {
    if (!places.tryAcquire()) {
      return false;
    }
    try {
      return turn.tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      places.release();
    }
  }

  /** Checks the grace before each write. Tomcat ends a write that stalls completely. */
  private final class YieldingStream extends FilterOutputStream {
    private final long started = nanoTime.getAsLong();

    YieldingStream(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      if ((refusedAnother || turn.hasQueuedThreads())
          && nanoTime.getAsLong() - started > SLOW_SCRAPER_GRACE.toNanos()) {
        log.info(
            "Ended a scrape that was slower than {} s, because another scrape needs its turn",
            SLOW_SCRAPER_GRACE.toSeconds());
        // Breaks the connection, so that the scraper cannot take a part for the whole.
        throw new CloseNowException("another scrape needs the turn");
      }
      out.write(bytes, from, length);
    }
  }
}
