package dev.highwater.dispatch.breaker;

import dev.highwater.sink.BreakerSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Whether a destination is down for all its sinks, and whose turn it is to probe it.
 *
 * <p>Each sink keeps its own {@link CircuitBreaker}, because an application can fail one tenant and
 * serve the rest. So a sink is never held for the failures of others alone. But once the
 * destination is down, a sink's first failure makes its deliveries wait, and the waiting sinks take
 * turns at a single probe. Any response ends that.
 *
 * <p>Times are the writer's timestamps. Owned by the dispatch thread.
 */
public final class SharedOutage {

  /** A sink asks for its turn about once a second. After this long it has left the line. */
  private static final long MAX_SILENCE_MILLIS = 3_000;

  /** When each sink that wants to probe has last asked, the next first. */
  private final SequencedMap<Integer, Long> line = new LinkedHashMap<>();

  /** Those in the line that have an untried hook. Every other turn is reserved for them. */
  private final SequencedMap<Integer, Long> untried = new LinkedHashMap<>();

  private boolean isTurnOfUntried = true;
  private int threshold;
  private long waitMillis;
  private int failures;
  private int firstSink;
  private boolean hasSeveralSinks;
  private boolean isDown;
  private long probeAt;

  /** Starts again with these settings. */
  public void configure(BreakerSettings settings) {
    threshold = settings.effectiveFailures();
    waitMillis = settings.effectiveWait().toMillis();
    end();
  }

  /** Records a failure that looks like an outage, and returns whether the destination is down. */
  public boolean failed(int sinkId, long now) {
    if (!isDown && threshold > 0) {
      firstSink = failures == 0 ? sinkId : firstSink;
      hasSeveralSinks |= sinkId != firstSink;
      failures = Math.min(failures + 1, threshold);
      if (failures == threshold && hasSeveralSinks) {
        isDown = true;
        probeAt = now + waitMillis;
      }
    }
    return isDown;
  }

  public boolean isDown() {
    return isDown;
  }

  /** Records a sign that the destination is up. */
  public void end() {
    failures = 0;
    hasSeveralSinks = false;
    if (isDown) {
      isDown = false;
      line.clear();
      untried.clear();
    }
  }

  /** Whether a sink may probe the destination, which is down. It keeps its place by asking. */
  public boolean hasTurn(int sinkId, boolean hasUntriedHook, long now) {
    line.put(sinkId, now);
    if (hasUntriedHook) {
      untried.put(sinkId, now);
    }
    for (var sinks : List.of(line, untried)) {
      while (!sinks.isEmpty() && now - sinks.firstEntry().getValue() > MAX_SILENCE_MILLIS) {
        sinks.pollFirstEntry();
      }
    }
    var next = isTurnOfUntried && !untried.isEmpty() ? untried : line;
    return now >= probeAt && next.firstEntry().getKey() == sinkId;
  }

  /** Ends a sink's turn. The next follows at once unless this one has found a delivery to send. */
  public void endTurn(int sinkId, boolean probes, long now) {
    line.remove(sinkId);
    boolean hadUntriedHook = untried.remove(sinkId) != null;
    if (probes) {
      probeAt = now + waitMillis;
      isTurnOfUntried = !(isTurnOfUntried && hadUntriedHook);
    }
  }
}
