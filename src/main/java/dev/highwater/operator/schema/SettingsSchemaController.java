package dev.highwater.operator.schema;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.TenantRule;
import dev.highwater.source.DestinationDefinition;
import dev.highwater.source.sample.SampleEventTypes;
import dev.highwater.source.schema.SourceDescription;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves descriptions of the settings. They hold none of this node's values. */
@OpenApiName("SettingsSchema")
@RestController
final class SettingsSchemaController {

  /**
   * What the source form shows.
   *
   * @param eventTypes examples for each provider whose hooks state their type
   * @param settingsOfSink those that a sink keeps if it names a destination
   */
  record SourceForm(
      @JsonUnwrapped SourceDescription description,
      Map<String, List<String>> eventTypes,
      Set<String> settingsOfSink) {}

  /** Returns the JSON Schema of the settings file, for editors. */
  @OpenApiName("getSettingsSchema")
  @GetMapping(path = "/api/settings.schema.json", produces = MediaType.APPLICATION_JSON_VALUE)
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.OPEN)
  Resource schema() {
    return new ClassPathResource("dev/highwater/operator/settings.schema.json");
  }

  /**
   * Returns the providers, fields and hints of the console's source form. The structure may change
   * between releases.
   */
  @OpenApiName("getSourceForm")
  @GetMapping("/api/v1/source-form")
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.OPEN)
  Object form() {
    return new SourceForm(
        SourceDescription.INSTANCE, SampleEventTypes.BY_PROVIDER, DestinationDefinition.OF_SINK);
  }
}
