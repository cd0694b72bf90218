package dev.highwater.operator.source;

import dev.highwater.hook.BasePath;
import dev.highwater.hook.SourceRef;
import dev.highwater.operator.http.ApiException;
import dev.highwater.operator.http.ApiTimestamps;
import dev.highwater.operator.http.ConditionalRequests;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.http.TenantAndSourceNameParser;
import dev.highwater.operator.http.UnconfirmedMembersHeader;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.TenantRule;
import dev.highwater.source.SourceDirectory;
import dev.highwater.source.registry.RegistryChangeLock;
import dev.highwater.source.registry.catchurl.CatchUrlChangeResult;
import dev.highwater.source.registry.catchurl.CatchUrlService;
import dev.highwater.source.registry.catchurl.CatchUrlView;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Manages catch URLs: unguessable addresses that let anyone who knows them send to a source. */
@OpenApiName("CatchUrls")
@RestController
@RequestMapping("/api/v1/tenants/{tenant}/sources/{source}/catch-urls")
final class CatchUrlsController {
  private final CatchUrlService urls;
  private final SourceDirectory sources;
  private final String basePath;
  private final RegistryChangeLock changes;

  CatchUrlsController(
      CatchUrlService urls,
      SourceDirectory sources,
      RegistryChangeLock changes,
      Environment environment) {
    this.changes = changes;
    this.urls = urls;
    this.sources = sources;
    this.basePath = BasePath.of(environment::getProperty);
  }

  /**
   * A catch URL without its secret token.
   *
   * @param start the first characters of the token, for recognising it
   */
  @OpenApiName("CatchUrls.Row")
  record CatchUrlSummary(long id, @Nullable Instant createdAt, String label, String start) {
    static CatchUrlSummary of(CatchUrlView view) {
      return new CatchUrlSummary(
          view.id(), ApiTimestamps.of(view.createdAt()), view.label(), view.start());
    }
  }

  /** A request to create a catch URL, with an optional label. */
  @OpenApiName("CatchUrls.Wish")
  record CreateRequest(@Nullable String label) {}

  /** A catch URL with its secret path on the public port. */
  @OpenApiName("CatchUrls.Revealed")
  record RevealedUrl(long id, String path) {}

  /** Lists a source's catch URLs, oldest first. */
  @OpenApiName("listCatchUrls")
  @GetMapping
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.NAMED)
  List<CatchUrlSummary> list(@PathVariable String tenant, @PathVariable String source) {
    return urls.list(existing(tenant, source)).stream().map(CatchUrlSummary::of).toList();
  }

  private SourceRef existing(String tenant, String source) {
    SourceRef ref = TenantAndSourceNameParser.parse(tenant, source);
    // A source that left the configuration keeps its URLs, and revoking one needs its id.
    if (sources.find(ref) == null && !sources.isBroken(ref) && urls.list(ref).isEmpty()) {
      throw ConditionalRequests.noSource(tenant, source);
    }
    return ref;
  }

  /** Creates a catch URL. If the source is unverified, that closes its usual URL. */
  @OpenApiName("mintCatchUrls")
  @PostMapping
  @RequiresRole(Role.ADMIN)
  @ResponseStatus(HttpStatus.CREATED)
  ResponseEntity<RevealedUrl> create(
      @PathVariable String tenant,
      @PathVariable String source,
      @RequestBody(required = false) @Nullable CreateRequest request) {
    String label = request == null || request.label() == null ? "" : request.label();
    return switch (urls.create(TenantAndSourceNameParser.parse(tenant, source), label)) {
      case CatchUrlChangeResult.Created(var id, var token) ->
          ResponseEntity.status(HttpStatus.CREATED)
              .headers(UnconfirmedMembersHeader.of(changes.awaitMembers()))
              .body(new RevealedUrl(id, pathOf(token)));
      case CatchUrlChangeResult.NotFound gone -> throw ConditionalRequests.noSource(tenant, source);
      case CatchUrlChangeResult.Invalid(var problem) -> throw ApiException.invalid(problem + ".");
      case CatchUrlChangeResult.LimitReached(var bound) ->
          throw ApiException.conflict("Catch URL not created: " + bound + ".");
      case CatchUrlChangeResult.Refused(var refusal) -> throw ConditionalRequests.refused(refusal);
      case CatchUrlChangeResult.Revoked revoked ->
          throw new IllegalStateException("create returned Revoked");
    };
  }

  private String pathOf(String token) {
    return basePath + "/in/" + token;
  }

  /** Reveals a catch URL. This is a POST because it writes an audit entry. */
  @OpenApiName("revealCatchUrls")
  @PostMapping("/{id}/reveal")
  @RequiresRole(value = Role.ADMIN, audited = true)
  RevealedUrl reveal(
      @PathVariable String tenant, @PathVariable String source, @PathVariable long id) {
    String token = urls.reveal(TenantAndSourceNameParser.parse(tenant, source), id);
    if (token == null) {
      throw noUrl(source, id);
    }
    return new RevealedUrl(id, pathOf(token));
  }

  private static ApiException noUrl(String source, long id) {
    return ApiException.notFound("The source " + source + " has no catch URL " + id + ".");
  }

  /** Revokes a catch URL immediately. The id 0 opens a closed usual URL instead. */
  @OpenApiName("revokeCatchUrls")
  @DeleteMapping("/{id}")
  @RequiresRole(Role.ADMIN)
  @ResponseStatus(HttpStatus.NO_CONTENT)
  ResponseEntity<Void> revoke(
      @PathVariable String tenant, @PathVariable String source, @PathVariable long id) {
    return switch (urls.revoke(TenantAndSourceNameParser.parse(tenant, source), id)) {
      case CatchUrlChangeResult.Revoked revoked ->
          UnconfirmedMembersHeader.noContent(changes.awaitMembers());
      case CatchUrlChangeResult.NotFound gone -> throw noUrl(source, id);
      case CatchUrlChangeResult.Refused(var refusal) -> throw ConditionalRequests.refused(refusal);
      case CatchUrlChangeResult.Invalid(var problem) -> throw ApiException.invalid(problem + ".");
      case CatchUrlChangeResult.LimitReached(var bound) -> throw ApiException.conflict(bound + ".");
      case CatchUrlChangeResult.Created minted ->
          throw new IllegalStateException("revoke returned a new catch URL");
    };
  }
}
