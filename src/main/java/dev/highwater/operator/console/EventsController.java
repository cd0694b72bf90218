package dev.highwater.operator.console;

import dev.highwater.operator.http.ApiException;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.security.AuthenticatedCaller;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.SessionCheck;
import dev.highwater.operator.security.TenantRule;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Streams server-sent events. Each stream has its own virtual thread, so a slow reader does not
 * hold one of the operator port's few threads.
 */
@OpenApiName("Events")
@RestController
public final class EventsController {
  /** Longer than a write on the operator port may block. */
  private static final Duration MAX_SENDER_WAIT = Duration.ofSeconds(15);

  /** Also how soon a quiet stream notices that its token or session has ended. */
  private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(1);

  private final EventBroadcaster listeners;

  EventsController(EventBroadcaster listeners) {
    this.listeners = listeners;
  }

  /**
   * Streams live activity as server-sent events. The events are {@code accepted}, {@code
   * duplicate}, {@code refused}, {@code delivered}, {@code failed}, {@code dead}, {@code fenced}
   * and {@code resumed}. Frequent events are sent once per second with a count.
   */
  @OpenApiName("eventsEvents")
  @GetMapping(path = "/api/v1/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.FILTERED)
  void events(HttpServletRequest request, HttpServletResponse response) {
    EventSubscriber listener = listeners.add(AuthenticatedCaller.currentTenants());
    if (listener == null) {
      throw new ApiException(
          HttpStatus.SERVICE_UNAVAILABLE,
          "too_many_listeners",
          "Too many event streams are open, or the node is stopping.");
    }
    try {
      response.setContentType("text/event-stream;charset=UTF-8");
      response.setHeader("X-Accel-Buffering", "no"); // disables proxy buffering
      AsyncContext exchange = request.startAsync();
      exchange.setTimeout(0);
      var isDisconnected = new AtomicBoolean();
      SessionCheck session = SessionCheck.of(request);
      Thread sender =
          Thread.ofVirtual()
              .name("highwater-events")
              .unstarted(() -> send(listener, exchange, session, isDisconnected));
      exchange.addListener(new DisconnectListener(listener, isDisconnected, sender));
      sender.start();
    } catch (RuntimeException e) {
      listeners.remove(listener);
      throw e;
    }
  }

  private void send(
      EventSubscriber listener,
      AsyncContext exchange,
      SessionCheck session,
      AtomicBoolean isDisconnected) {
    try {
      ServletOutputStream out = exchange.getResponse().getOutputStream();
      @Nullable String events = ": listening\n\n";
      while (events != null && session.isValid()) {
        out.write(events.getBytes(StandardCharsets.UTF_8));
        out.flush();
        events = listener.next(KEEP_ALIVE_INTERVAL);
      }
      // A stopping server waits only until the request is completed, not for its last chunk.
      if (!isDisconnected.get()) {
        out.close();
      }
    } catch (IOException e) {
      // The client disconnected, which is the normal end of a stream.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      listeners.remove(listener);
      if (!isDisconnected.get()) {
        complete(exchange);
      }
    }
  }

  /** The sending thread and the container may both call this, in either order. */
  private static void complete(AsyncContext exchange) {
    try {
      exchange.complete();
    } catch (IllegalStateException e) {
      // Already completed.
    }
  }

  /**
   * Completes the request if the container sees the disconnect first; otherwise it would render an
   * error page and log a stack trace.
   */
  private record DisconnectListener(
      EventSubscriber listener, AtomicBoolean isDisconnected, Thread sender)
      implements AsyncListener {
    @Override
    public void onError(AsyncEvent event) {
      isDisconnected.set(true);
      listener.end();
      try {
        // Tomcat reuses the response, and a write that is still failing would break its next
        // caller.
        var _ = sender.join(MAX_SENDER_WAIT);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      complete(event.getAsyncContext());
    }

    @Override
    public void onComplete(AsyncEvent event) {
      isDisconnected.set(true);
      listener.end();
    }

    @Override
    public void onTimeout(AsyncEvent event) {}

    @Override
    public void onStartAsync(AsyncEvent event) {}
  }
}
