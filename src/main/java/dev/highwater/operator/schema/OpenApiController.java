package dev.highwater.operator.schema;

import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.TenantRule;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the OpenAPI 3.1 document, which {@code OpenApiTest} generates from the controllers. */
@OpenApiName("OpenApi")
@RestController
public final class OpenApiController {
  private final Resource document = new ClassPathResource("dev/highwater/operator/openapi.json");

  /** Returns this OpenAPI document. */
  @OpenApiName("documentOpenApi")
  @GetMapping(path = "/api/openapi.json", produces = MediaType.APPLICATION_JSON_VALUE)
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.OPEN)
  Resource document() {
    return document;
  }
}
