package dev.highwater.operator.problem;

import dev.highwater.operator.http.ApiException;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.TenantRule;
import dev.highwater.retention.backup.RestoreNotice;
import dev.highwater.store.StoreException;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Ends a problem that only an operator can call solved. */
@OpenApiName("Dismissals")
@RestController
@RequestMapping("/api/v1/problems")
final class DismissalController {
  private final RestoreNotice restore;

  DismissalController(RestoreNotice restore) {
    this.restore = restore;
  }

  /**
   * Ends the problem restored, once you have dealt with what the restore may lack. Any other
   * problem ends when it is fixed.
   */
  @OpenApiName("dismissProblem")
  @DeleteMapping("/{id}")
  @RequiresRole(Role.OPERATOR)
  @ForTenants(TenantRule.REFUSED)
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void dismiss(@PathVariable String id) throws StoreException {
    if (!id.equals("restored") || !restore.dismiss()) {
      throw ApiException.notFound(
          "There is no problem with this id that can be dismissed. Only restored can; mute others.");
    }
  }
}
