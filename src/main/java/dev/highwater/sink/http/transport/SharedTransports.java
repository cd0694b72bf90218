package dev.highwater.sink.http.transport;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.hc.core5.http.HttpRequest;
import org.jspecify.annotations.Nullable;

/**
 * Shares one transport, and so its connections, among the sinks with an equal {@link Destination},
 * until the last of them closes. Thread-safe.
 */
public final class SharedTransports {

  private final HttpTransportFactory factory;

  /** Guarded by this, like the counts in it. */
  private final Map<Destination, Shared> open = new HashMap<>();

  private static final class Shared {
    private final HttpTransport transport;
    private int members;

    Shared(HttpTransport transport) {
      this.transport = transport;
    }
  }

  public SharedTransports(HttpTransportFactory factory) {
    this.factory = factory;
  }

  /** Registers a sink without connecting. Close the result when the sink closes. */
  public synchronized HttpTransport join(Destination to) {
    Shared shared = open.computeIfAbsent(to, _ -> new Shared(factory.create(to)));
    shared.members++;
    var closed = new AtomicBoolean();
    return new HttpTransport() {
      @Override
      public Response send(
          HttpRequest request, byte @Nullable [] body, ResponseLimit limit, Deadline deadline)
          throws IOException, TimeoutException, InterruptedException {
        return shared.transport.send(request, body, limit, deadline);
      }

      @Override
      public void close() {
        if (!closed.getAndSet(true) && isLastToLeave(to, shared)) {
          shared.transport.close();
        }
      }
    };
  }

  private synchronized boolean isLastToLeave(Destination to, Shared shared) {
    return --shared.members == 0 && open.remove(to, shared);
  }
}
