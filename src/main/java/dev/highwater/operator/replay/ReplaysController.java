package dev.highwater.operator.replay;

import static java.util.Objects.requireNonNull;

import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayJob;
import dev.highwater.operator.hook.HookRedactor;
import dev.highwater.operator.http.ApiException;
import dev.highwater.operator.http.ApiPage;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.replay.ReplayJobFilter;
import dev.highwater.replay.ReplayOperationResult;
import dev.highwater.replay.ReplayPage;
import dev.highwater.replay.ReplayRequest;
import dev.highwater.replay.ReplayService;
import dev.highwater.replay.ReplayStatus;
import dev.highwater.source.SourceDirectory;
import dev.highwater.store.StoreException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Manages replays: bulk redelivery jobs that survive restarts. */
@OpenApiName("Replays")
@RestController
@RequestMapping("/api/v1/replays")
final class ReplaysController {
  private final ReplayService replays;
  private final HookRedactor secrets;
  private final SourceDirectory sources;

  ReplaysController(ReplayService replays, HookRedactor secrets, SourceDirectory sources) {
    this.replays = replays;
    this.secrets = secrets;
    this.sources = sources;
  }

  /** Lists replays, newest first, including finished ones. */
  @OpenApiName("listReplays")
  @GetMapping
  @RequiresRole(Role.VIEWER)
  ApiPage<ReplayViews.JobView> list(
      @RequestParam(required = false) @Nullable String tenant,
      @RequestParam(required = false) @Nullable String source,
      @RequestParam(required = false) ReplayJob.@Nullable State state,
      @RequestParam(defaultValue = ApiPage.DEFAULT_LIMIT) int limit,
      @RequestParam(required = false) @Nullable HookId cursor)
      throws StoreException {
    ReplayPage page =
        replays.list(new ReplayJobFilter(tenant, source, state), cursor, ApiPage.limit(limit));
    HookId next = page.next();
    return new ApiPage<>(
        page.replays().stream().map(this::viewOf).toList(), next == null ? null : next.toString());
  }

  /** Returns a replay with its progress. */
  @OpenApiName("getReplays")
  @GetMapping("/{id}")
  @RequiresRole(Role.VIEWER)
  ReplayViews.JobView get(@PathVariable HookId id) throws StoreException {
    ReplayStatus view = replays.find(id);
    if (view == null) {
      throw ApiException.notFound(new ReplayOperationResult.NoSuchReplay(id).message());
    }
    return viewOf(view);
  }

  /**
   * Creates and starts a replay. If its key is already in use, responds 200 with the existing
   * replay.
   */
  @OpenApiName("createReplays")
  @PostMapping
  @RequiresRole(Role.OPERATOR)
  ResponseEntity<ReplayViews.JobView> create(@RequestBody ReplayViews.CreateRequest body)
      throws StoreException {
    ReplayRequest request = body.request();
    refuseTestsOfSecrets(body.filter() == null ? List.of() : body.filter());
    ReplayOperationResult outcome = replays.create(request);
    HttpStatus status =
        outcome instanceof ReplayOperationResult.AlreadyExists ? HttpStatus.OK : HttpStatus.CREATED;
    return ResponseEntity.status(status).body(viewOrThrow(outcome));
  }

  /** The filter sees secrets masked, so such a rule could never do what its author expects. */
  private void refuseTestsOfSecrets(List<ReplayViews.Rule> filter) {
    for (ReplayViews.Rule rule : filter) {
      String header = rule.header() == null ? null : rule.header().strip();
      if (header != null && rule.exists() == null && secrets.isSecretHeader(header)) {
        throw ApiException.invalid(
            header + " holds secrets, so a filter can test it with exists but not by value.");
      }
    }
  }

  /** Pauses, resumes or cancels a replay, or changes its rate. */
  @OpenApiName("changeReplays")
  @PatchMapping("/{id}")
  @RequiresRole(Role.OPERATOR)
  ReplayViews.JobView change(@PathVariable HookId id, @RequestBody ReplayViews.UpdateRequest change)
      throws StoreException {
    if (change.rate() == null && change.state() == null) {
      throw ApiException.invalid("state or rate is required.");
    }
    ReplayOperationResult outcome = change.rate() == null ? null : setRate(id, change.rate());
    if (change.state() != null && (outcome == null || isDone(outcome))) {
      outcome = setState(id, change.state());
    }
    return viewOrThrow(requireNonNull(outcome));
  }

  private static boolean isDone(ReplayOperationResult outcome) {
    return outcome instanceof ReplayOperationResult.Done;
  }

  private ReplayOperationResult setRate(HookId id, int rate) throws StoreException {
    try {
      return replays.setRate(id, rate);
    } catch (IllegalArgumentException e) {
      throw ApiException.invalid("rate must be 1 to 10000 deliveries per second.");
    }
  }

  private ReplayOperationResult setState(HookId id, ReplayJob.State state) throws StoreException {
    ReplayStatus now = replays.find(id);
    if (now != null && now.job().state() == state && now.job().refusingSinks().isEmpty()) {
      return new ReplayOperationResult.AlreadyExists(now);
    }
    return switch (state) {
      case RUNNING -> replays.resume(id);
      case PAUSED -> replays.pause(id);
      case CANCELLED -> replays.cancel(id);
      case DONE -> throw ApiException.invalid("state must be running, paused or cancelled.");
    };
  }

  /** Deletes a finished replay. */
  @OpenApiName("forgetReplays")
  @DeleteMapping("/{id}")
  @RequiresRole(Role.OPERATOR)
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void delete(@PathVariable HookId id) throws StoreException {
    viewOrThrow(replays.delete(id));
  }

  private ReplayViews.JobView viewOf(ReplayStatus replay) {
    return ReplayViews.JobView.of(
        replay, replays.clockHistory(), sources.eventRuleOf(replay.job().source()));
  }

  private ReplayViews.JobView viewOrThrow(ReplayOperationResult outcome) {
    return switch (outcome) {
      case ReplayOperationResult.Done(var replay) -> viewOf(replay);
      case ReplayOperationResult.AlreadyExists(var replay) -> viewOf(replay);
      case ReplayOperationResult.NoSuchReplay declined ->
          throw ApiException.notFound(declined.message());
      case ReplayOperationResult.NoSuchSource declined ->
          throw ApiException.notFound(declined.message());
      case ReplayOperationResult.NoSuchSink declined ->
          throw ApiException.notFound(declined.message());
      case ReplayOperationResult.StartsInFuture declined ->
          throw ApiException.invalid(declined.message());
      case ReplayOperationResult.NoArchive declined ->
          throw ApiException.conflict(declined.message());
      case ReplayOperationResult.TooMany declined ->
          throw ApiException.conflict(declined.message());
      case ReplayOperationResult.InvalidState declined ->
          throw ApiException.conflict(declined.message());
      case ReplayOperationResult.Refused declined ->
          throw ApiException.refused(declined.refusal(), declined.message());
    };
  }
}
