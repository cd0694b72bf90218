package dev.highwater.operator.sink;

import dev.highwater.dispatch.DestinationService;
import dev.highwater.dispatch.DestinationService.Destination;
import dev.highwater.dispatch.RemoteSinkBacklogs;
import dev.highwater.dispatch.SinkBacklog;
import dev.highwater.dispatch.SinkPauseService;
import dev.highwater.dispatch.SinkStats;
import dev.highwater.hook.Tenants;
import dev.highwater.operator.http.ApiException;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.peers.ProbeBroadcaster;
import dev.highwater.operator.security.AuthenticatedCaller;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.TenantRule;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.source.DestinationDefinition;
import dev.highwater.store.StoreException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Lists, pauses, resumes and probes the destinations that sinks share. */
@OpenApiName("Destinations")
@RestController
@RequestMapping("/api/v1/destinations")
final class DestinationsController {

  private final DestinationService destinations;
  private final WriteQueueStatusReader queue;
  private final RemoteSinkBacklogs remote;
  private final ProbeBroadcaster probes;

  DestinationsController(
      DestinationService destinations,
      WriteQueueStatusReader queue,
      RemoteSinkBacklogs remote,
      ProbeBroadcaster probes) {
    this.destinations = destinations;
    this.queue = queue;
    this.remote = remote;
    this.probes = probes;
  }

  /**
   * A destination, with the sums of its sinks' statistics. For a caller who is limited to some
   * tenants, they cover only their sinks.
   *
   * @param type absent if this node's settings lack it
   * @param destination where it sends, in words that may change; absent for a limited caller
   * @param paused whether an operator paused it
   * @param sinks how many sinks name it
   * @param pending pending deliveries, including those in flight
   * @param pendingBytes the body bytes of pending deliveries
   * @param inFlight attempts in progress
   * @param oldestDue the earliest due time of a pending delivery
   * @param delivered this node's successful deliveries since startup
   * @param deadLetters current dead letters
   * @param lastFailure the most recent failed attempt since startup
   * @param failing whether one of its sinks has a backlog, and has delivered nothing since its last
   *     failure
   */
  @OpenApiName("Destinations.Shown")
  record DestinationView(
      String name,
      @Nullable String type,
      @Nullable String destination,
      boolean paused,
      int sinks,
      long pending,
      long pendingBytes,
      int inFlight,
      @Nullable Instant oldestDue,
      long delivered,
      long deadLetters,
      SinksController.@Nullable Failure lastFailure,
      boolean failing) {}

  /** Destinations by name. */
  @OpenApiName("Destinations.List")
  record ListView(List<DestinationView> items) {}

  private DestinationView viewOf(Destination destination) {
    Tenants tenants = AuthenticatedCaller.currentTenants();
    List<SinkStats> sinks =
        destination.sinks().stream()
            .filter(sink -> tenants.includes(sink.source().tenant()))
            .toList();
    SinkBacklog sum =
        sinks.stream().map(this::backlogOf).reduce(SinkBacklog.EMPTY, SinkBacklog::plus);
    DestinationDefinition definition = destination.definition();
    return new DestinationView(
        destination.name(),
        definition == null ? null : definition.type(),
        definition == null || !tenants.isAll() ? null : SinkDestination.of(definition.settings()),
        destination.stats().pausedSince().isPresent(),
        sinks.size(),
        sum.pending(),
        sum.pendingBytes(),
        sum.inFlight(),
        SinksController.timeOf(sum.oldestDue(), queue.clockHistory()),
        sinks.stream().mapToLong(SinkStats::delivered).sum(),
        sum.deadLetters(),
        SinksController.Failure.of(sum.lastFailure()),
        sinks.stream().map(this::backlogOf).anyMatch(one -> one.failing() && one.pending() > 0));
  }

  private SinkBacklog backlogOf(SinkStats sink) {
    return SinkBacklog.of(sink).earlierBy(queue.leadMillis()).plus(remote.of(sink));
  }

  /** Lists the destinations. A caller who is limited to some tenants gets those that they use. */
  @OpenApiName("listDestinations")
  @GetMapping
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.FILTERED)
  ListView list() {
    boolean isAll = AuthenticatedCaller.currentTenants().isAll();
    return new ListView(
        destinations.all().stream()
            .map(this::viewOf)
            .filter(view -> isAll || view.sinks() > 0)
            .toList());
  }

  /**
   * Pauses delivery to all sinks of a destination, also those added later. Hooks are still accepted
   * and stored. The pause survives restarts.
   */
  @OpenApiName("pauseDestination")
  @PostMapping("/{name}/pause")
  @RequiresRole(Role.OPERATOR)
  @ForTenants(TenantRule.REFUSED)
  DestinationView pause(@PathVariable String name) {
    Destination destination = find(name);
    return viewAfter(destinations.pause(destination), destination);
  }

  /** Resumes delivery to a destination. Sinks that were paused themselves stay paused. */
  @OpenApiName("resumeDestination")
  @PostMapping("/{name}/resume")
  @RequiresRole(Role.OPERATOR)
  @ForTenants(TenantRule.REFUSED)
  DestinationView resume(@PathVariable String name) {
    Destination destination = find(name);
    return viewAfter(destinations.resume(destination), destination);
  }

  /**
   * Attempts one waiting delivery of each of a destination's sinks now; list the destinations for
   * the result. A failure uses no attempt. In a cluster, every member probes.
   */
  @OpenApiName("tryDestination")
  @PostMapping("/{name}/try")
  @RequiresRole(Role.OPERATOR)
  @ForTenants(TenantRule.REFUSED)
  @ResponseStatus(HttpStatus.ACCEPTED)
  DestinationView tryNow(@PathVariable String name) {
    Destination destination = find(name);
    DestinationView view = viewOf(destination);
    if (view.paused() || view.type() == null) {
      throw ApiException.conflict(
          view.paused()
              ? "The destination is paused; resume it first."
              : "The settings of this node lack the destination.");
    }
    destinations.probeNow(destination);
    try {
      probes.broadcast(
          destination.sinks().stream()
              .filter(sink -> remote.of(sink).pending() > 0 && !sink.isPaused())
              .map(sink -> Map.entry(sink.source(), sink.sink()))
              .toList());
    } catch (StoreException e) {
      throw ApiException.unavailable(
          "Only this node probes the destination; the others could not be asked: "
              + e.getMessage());
    }
    return view;
  }

  private Destination find(String name) {
    return destinations
        .find(name)
        .orElseThrow(() -> ApiException.notFound("There is no destination " + name + "."));
  }

  private DestinationView viewAfter(SinkPauseService.Outcome outcome, Destination destination) {
    if (outcome instanceof SinkPauseService.Outcome.Refused declined) {
      throw ApiException.refused(declined.refusal(), declined.message());
    }
    return viewOf(destination);
  }
}
