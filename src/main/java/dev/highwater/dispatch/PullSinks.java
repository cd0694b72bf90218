package dev.highwater.dispatch;

import dev.highwater.config.DeclaredSettings;
import dev.highwater.dispatch.instance.SinkInstance;
import dev.highwater.dispatch.lane.DeliveryLane;
import dev.highwater.dispatch.lane.PendingLaneUpdate;
import dev.highwater.sink.Sink;
import dev.highwater.sink.pull.PullSinkSettings;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The installed pull sinks, for the threads that serve consumers. It changes together with the
 * source, so a token is refused as soon as its change has returned. Thread-safe.
 */
public final class PullSinks {
  private final ConcurrentMap<PullAddress, Installed> installed = new ConcurrentHashMap<>();

  /**
   * One pull sink.
   *
   * @param sink for {@link dev.highwater.sink.pull.PullSink#render}
   * @param credentials the secrets of its settings and transform, which its consumer may quote
   */
  public record Installed(
      PullAddress address,
      int sinkId,
      PullSinkSettings settings,
      Sink sink,
      SinkStats stats,
      List<String> credentials) {
    /** Omits the credentials. */
    @Override
    public String toString() {
      return address.toString();
    }
  }

  public @Nullable Installed find(PullAddress address) {
    return installed.get(address);
  }

  public Collection<Installed> all() {
    return installed.values();
  }

  void apply(DeliveryLane lane, PendingLaneUpdate change) {
    var address = new PullAddress(lane.source(), lane.name());
    SinkInstance next = change instanceof PendingLaneUpdate.Open(var opened) ? opened : null;
    PullSinkSettings settings = next == null ? null : next.pull();
    lane.stats().pull().pull(settings != null);
    if (next != null && settings != null) {
      List<String> credentials =
          Stream.concat(DeclaredSettings.secretsIn(settings), next.transformCredentials().stream())
              .toList();
      installed.put(
          address,
          new Installed(address, lane.id(), settings, next.sink(), lane.stats(), credentials));
    } else {
      installed.remove(address);
    }
  }
}
