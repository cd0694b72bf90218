package dev.highwater.operator.problem;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.highwater.config.SettingValueParser;
import dev.highwater.hook.ClusterClock;
import dev.highwater.notification.Problem;
import dev.highwater.notification.ProblemGroups;
import dev.highwater.notification.ProblemMonitor;
import dev.highwater.notification.ProblemMutes;
import dev.highwater.notification.ProblemReport;
import dev.highwater.operator.http.ApiException;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.peers.PeerSettings;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.store.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Lists what is wrong now, and mutes what is known. */
@OpenApiName("Problems")
@RestController
@RequestMapping("/api/v1/problems")
final class ProblemsController {
  private static final Duration MAX_MUTE = Duration.ofDays(30);

  private final ProblemMonitor monitor;
  private final ProblemMutes mutes;
  private final PeerSettings cluster;
  private final InstantSource clock;

  ProblemsController(
      ProblemMonitor monitor, ProblemMutes mutes, PeerSettings cluster, ClusterClock clock) {
    this.monitor = monitor;
    this.mutes = mutes;
    this.cluster = cluster;
    this.clock = clock.source();
  }

  /**
   * Something that is wrong now.
   *
   * @param id the same on every node, and whenever the problem returns
   * @param kind such as rejections or sink_down; later releases may add kinds
   * @param severity critical if hooks are refused, or are not delivered at all
   * @param tenant the tenant concerned
   * @param source the source concerned
   * @param sink the sink concerned
   * @param node with wal: dual, the member concerned
   * @param since when it began, or when a running node first saw it
   * @param count how many requests, deliveries or other things are affected
   * @param status the HTTP status that the consumer returned or the sender got
   * @param summary what is wrong, in one line
   * @param cause why
   * @param action what helps
   * @param link the console's page that helps, as a URL fragment
   * @param mutedUntil until when its notifications are held back
   * @param partOf the id of the problem with the same cause under which it is listed
   */
  @OpenApiName("Problems.Item")
  record ProblemView(
      String id,
      String kind,
      Problem.Severity severity,
      @Nullable String tenant,
      @Nullable String source,
      @Nullable String sink,
      @Nullable String node,
      Instant since,
      @Nullable Long count,
      @Nullable Integer status,
      String summary,
      String cause,
      String action,
      String link,
      @Nullable Instant mutedUntil,
      @Nullable String partOf) {
    static ProblemView of(Problem problem, @Nullable Instant mutedUntil, ProblemGroups groups) {
      return new ProblemView(
          problem.id(),
          problem.kind(),
          problem.severity(),
          problem.tenant(),
          problem.source(),
          problem.sink(),
          problem.node(),
          problem.since(),
          problem.count(),
          problem.status(),
          problem.summary(),
          problem.cause(),
          problem.action(),
          problem.link(),
          mutedUntil,
          groups.partOf(problem.id()));
    }
  }

  /**
   * The current problems.
   *
   * @param items the critical ones first, then those of nodes before those of sources, oldest first
   * @param partial whether some may be missing, such as other nodes' while the database is down
   */
  @OpenApiName("Problems.List")
  record ListView(List<ProblemView> items, boolean partial) {}

  /** Lists the current problems of all nodes, each with its cause and the action that helps. */
  @OpenApiName("listProblems")
  @GetMapping
  @RequiresRole(Role.VIEWER)
  ListView list(
      @RequestParam(required = false) @Nullable String tenant,
      @RequestParam(required = false) @Nullable String source,
      @RequestParam(required = false) @Nullable Boolean muted) {
    // A filter must also find what the limit on a node's problems would cut off.
    ProblemReport all =
        cluster.problemsWith(
            tenant == null && source == null ? monitor.report() : monitor.uncutReport());
    Instant now = clock.instant();
    var groups = new ProblemGroups(all.problems());
    return new ListView(
        all.problems().stream()
            .filter(problem -> tenant == null || tenant.equals(problem.tenant()))
            .filter(problem -> source == null || source.equals(problem.source()))
            .map(
                problem ->
                    ProblemView.of(problem, groups.mutedUntil(problem.id(), mutes, now), groups))
            .filter(view -> muted == null || muted == (view.mutedUntil() != null))
            .toList(),
        all.partial());
  }

  /**
   * How long to mute a problem.
   *
   * @param duration from now, such as 1h; 1s to 30d
   */
  @OpenApiName("Problems.Mute")
  record MuteRequest(@JsonProperty("for") String duration) {}

  /**
   * Mutes a problem on every node: it stays in the list, but its start is not announced, even if it
   * ends and returns meanwhile. The mute survives restarts, and replaces an earlier one. That of a
   * warning does not hold while the problem is critical.
   */
  @OpenApiName("muteProblem")
  @PutMapping("/{id}/mute")
  @RequiresRole(Role.OPERATOR)
  ProblemView mute(@PathVariable String id, @RequestBody MuteRequest request)
      throws StoreException {
    String text = Objects.requireNonNullElse(request.duration(), "");
    if (SettingValueParser.isMinutesOrMonths(text)) {
      throw ApiException.invalid("for: " + SettingValueParser.MINUTES_OR_MONTHS + ".");
    }
    Duration time = SettingValueParser.duration(text);
    if (time == null || time.toSeconds() < 1 || time.compareTo(MAX_MUTE) > 0) {
      throw ApiException.invalid("for must be a duration from 1s to 30d, such as 1h.");
    }
    Problem problem =
        find(id).or(() -> monitor.findEnded(id)).orElseThrow(ProblemsController::noSuchProblem);
    Instant now = clock.instant();
    Instant until = now.plus(time).truncatedTo(ChronoUnit.MILLIS);
    if (!mutes.mute(problem.muteKey(), until, now)) {
      throw ApiException.conflict(
          ProblemMutes.MAX_MUTES + " problems are muted already; unmute one first.");
    }
    mutes.unmute(problem.muteKey().equals(id) ? Problem.warningKeyOf(id) : id);
    return ProblemView.of(problem, until, new ProblemGroups(all()));
  }

  /** Ends a problem's mute, also if the problem itself has ended. */
  @OpenApiName("unmuteProblem")
  @DeleteMapping("/{id}/mute")
  @RequiresRole(Role.OPERATOR)
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void unmute(@PathVariable String id) throws StoreException {
    // A peer may have muted it a moment ago, so this node's copy does not decide.
    if (!(Problem.isId(id) && unmuteBoth(id)) && find(id).isEmpty()) {
      throw noSuchProblem();
    }
  }

  private boolean unmuteBoth(String id) throws StoreException {
    boolean wasWarningMuted = mutes.unmute(Problem.warningKeyOf(id));
    return mutes.unmute(id) || wasWarningMuted;
  }

  private List<Problem> all() {
    return cluster.problemsWith(monitor.uncutReport()).problems();
  }

  private Optional<Problem> find(String id) {
    return all().stream().filter(problem -> problem.id().equals(id)).findAny();
  }

  private static ApiException noSuchProblem() {
    return ApiException.notFound("There is no problem with this id. It may have ended.");
  }
}
