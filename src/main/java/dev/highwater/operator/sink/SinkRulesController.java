package dev.highwater.operator.sink;

import dev.highwater.hook.SourceRef;
import dev.highwater.operator.http.ApiException;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.http.TenantAndSourceNameParser;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.TenantRule;
import dev.highwater.source.SinkDefinition;
import dev.highwater.source.Source;
import dev.highwater.source.SourceDirectory;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Describes the sinks of a source, whether it is stored or defined in the configuration. */
@OpenApiName("SinkRules")
@RestController
final class SinkRulesController {

  private final SourceDirectory sources;

  SinkRulesController(SourceDirectory sources) {
    this.sources = sources;
  }

  /**
   * A sink's settings in words. The texts are for people and may change.
   *
   * @param destination of a URL, only the origin unless the sink has secret-url: false
   * @param destinationName the shared destination that it names
   * @param filter the conditions that a hook must all meet
   * @param transform absent if hooks are sent as received
   */
  @OpenApiName("SinkRules.Item")
  record RulesView(
      String name,
      String type,
      @Nullable String destination,
      @Nullable String destinationName,
      List<String> filter,
      String ordering,
      String retry,
      @Nullable String transform,
      @Nullable String rateLimit) {

    static RulesView of(Source source, SinkDefinition sink) {
      return new RulesView(
          sink.name(),
          sink.type(),
          SinkDestination.shown(source.ref(), sink),
          sink.destination(),
          sink.common().filter().stream()
              .map(rule -> SinkRules.filter(rule, source.events(), source.secretLocations()))
              .toList(),
          SinkRules.ordering(sink.common()),
          SinkRules.retry(sink.common().retry()),
          SinkRules.transform(sink.common()),
          SinkRules.rateLimit(sink.common()));
    }
  }

  /** Sinks in the order of their source. */
  @OpenApiName("SinkRules.List")
  record RulesList(List<RulesView> items) {}

  /** Describes a source's sinks: destination, filter, ordering, retries and transform. */
  @OpenApiName("listSinkRules")
  @GetMapping("/api/v1/tenants/{tenant}/sources/{source}/sinks")
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.NAMED)
  RulesList list(@PathVariable String tenant, @PathVariable String source) {
    SourceRef ref = TenantAndSourceNameParser.parse(tenant, source);
    Source found = sources.find(ref);
    if (found == null) {
      throw ApiException.notFound("There is no usable source " + ref + ".");
    }
    return new RulesList(found.sinks().stream().map(sink -> RulesView.of(found, sink)).toList());
  }
}
