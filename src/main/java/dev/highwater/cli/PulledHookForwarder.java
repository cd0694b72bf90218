package dev.highwater.cli;

import dev.highwater.sink.http.ForwardedPart;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.hc.core5.http.Header;
import tools.jackson.databind.JsonNode;

/**
 * Takes one leased hook to the application and settles its lease by the response. Runs on one
 * thread per hook, and has no state of its own.
 *
 * @param timeout for the application, including the wait for it to accept connections
 */
record PulledHookForwarder(
    PullClient sink,
    HookForwarder application,
    Set<ForwardedPart> parts,
    Duration timeout,
    CommandOutput out,
    Clock clock) {
  /** The part of a lease that is left for settling it, which may need another node. */
  private static final Duration TIME_TO_SETTLE = Duration.ofSeconds(10);

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);

  Duration lease() {
    return timeout.plus(TIME_TO_SETTLE);
  }

  /** Returns whether the application responded. */
  boolean forward(JsonNode item) {
    long start = System.nanoTime();
    HookForwarder.Outcome outcome = send(item, start + timeout.toNanos());
    long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
    Map<String, Object> call = new HashMap<>(Map.of("leases", List.of(item.path("lease"))));
    Map<String, Object> result = new TreeMap<>();
    String text =
        switch (outcome) {
          case HookForwarder.Responded(int status, String body, var retryAfter) -> {
            // The response may quote the hook or a secret, so only its status goes to the node.
            if (status < 200 || status >= 300) {
              call.put("reason", "the application answered " + status);
            }
            if (call.containsKey("reason") && retryAfter != null && retryAfter.isPositive()) {
              call.put("delay", Math.ceilDiv(retryAfter.toMillis(), 1000) + "s");
            }
            result.putAll(Map.of("status", status, "durationMillis", millis, "response", body));
            yield status + " in " + millis + " ms  " + body.replaceAll("\\s+", " ");
          }
          case HookForwarder.Failed(String error) -> failed(error, call, result);
          case HookForwarder.Unreachable() -> failed("cannot connect", call, result);
        };
    boolean isSuccess = !call.containsKey("reason");
    boolean isSettled = settle(isSuccess ? "ack" : "nack", call, start + lease().toNanos());
    result.put("acknowledged", isSuccess && isSettled);
    report(item, text.strip() + (isSuccess && !isSettled ? "  (may come again)" : ""), result);
    return outcome instanceof HookForwarder.Responded;
  }

  private static String failed(String error, Map<String, Object> call, Map<String, Object> result) {
    call.put("reason", "no response from the application: " + error);
    result.put("error", error);
    return "failed: " + error;
  }

  /** Waits for an application that is restarting, since giving the hook back uses an attempt. */
  private HookForwarder.Outcome send(JsonNode item, long deadline) {
    String text = item.path("body").asString();
    byte[] body =
        item.path("bodyEncoding").asString().equals("base64")
            ? Base64.getDecoder().decode(text)
            : text.getBytes(StandardCharsets.UTF_8);
    List<Header> headers = new ArrayList<>();
    item.path("headers")
        .forEachEntry((name, value) -> headers.add(HookForwarder.header(name, value.asString())));
    while (true) {
      Duration left = Duration.ofNanos(deadline - System.nanoTime());
      HookForwarder.Outcome outcome = application.send(item, parts, headers, body, left);
      if (!(outcome instanceof HookForwarder.Unreachable) || !pauseBefore(deadline)) {
        return outcome;
      }
    }
  }

  /** Returns whether the node applied the call. If not, the lease expires or has expired. */
  private boolean settle(String action, Map<String, Object> call, long deadline) {
    while (true) {
      try {
        return sink.settle(action, call);
      } catch (ApiClientException e) {
        if (PullClient.isPermanent(e) || !pauseBefore(deadline)) {
          out.note("Cannot send an " + action + ". " + e.getMessage());
          return false;
        }
      }
    }
  }

  private static boolean pauseBefore(long deadline) {
    if (deadline - System.nanoTime() < 2 * RETRY_INTERVAL.toNanos()) {
      return false;
    }
    LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
    return true;
  }

  private void report(JsonNode item, String text, Map<String, Object> result) {
    Stream.of("id", "attempt", "receivedAt", "eventId", "eventType")
        .filter(item::hasNonNull)
        .forEach(field -> result.put(field, item.path(field)));
    out.json(result);
    out.println(
        String.join(
            "  ",
            DateTimeFormatter.ofPattern("HH:mm:ss").format(LocalTime.now(clock)),
            item.path("id").asString(),
            item.hasNonNull("eventType") ? item.path("eventType").asString() : "-",
            text));
  }
}
