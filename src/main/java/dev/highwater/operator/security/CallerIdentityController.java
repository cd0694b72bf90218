package dev.highwater.operator.security;

import dev.highwater.operator.http.EnumNames;
import dev.highwater.operator.http.OpenApiName;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Reports the authenticated caller. */
@OpenApiName("Me")
@RestController
final class CallerIdentityController {
  /**
   * The caller.
   *
   * @param tenants the only tenants that the caller sees; absent if it sees all
   */
  @OpenApiName("Me.Me")
  record CallerView(String name, String role, @Nullable List<String> tenants) {}

  /** Returns the name, role and tenants of the authenticated caller. */
  @OpenApiName("meMe")
  @GetMapping("/api/v1/me")
  @RequiresRole(Role.METRICS)
  @ForTenants(TenantRule.OPEN)
  CallerView me() {
    AuthenticatedCaller caller = AuthenticatedCaller.current();
    return new CallerView(caller.name(), EnumNames.of(caller.role()), caller.tenants().names());
  }
}
