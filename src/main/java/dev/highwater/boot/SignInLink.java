package dev.highwater.boot;

import dev.highwater.operator.security.AdminToken;
import dev.highwater.retention.objectstore.CheckOnlyModeMarker;
import java.io.Console;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * Prints a link that opens the console with the generated token. Elsewhere than on a terminal or in
 * the demo, the output is a log that others may read.
 */
@Component
final class SignInLink {
  private final ObjectProvider<AdminToken> generated;
  private final ObjectProvider<CheckOnlyModeMarker> checkOnly;
  private final Environment environment;

  SignInLink(
      ObjectProvider<AdminToken> generated,
      ObjectProvider<CheckOnlyModeMarker> checkOnly,
      Environment environment) {
    this.generated = generated;
    this.checkOnly = checkOnly;
    this.environment = environment;
  }

  @EventListener(ApplicationReadyEvent.class)
  void print() {
    AdminToken admin = generated.getIfAvailable();
    if (admin != null
        && checkOnly.getIfAvailable() == null
        && (environment.matchesProfiles("demo") || isTerminal())) {
      // Not logged, since the log may also go to a file. A browser sends a fragment to no server.
      System.out.printf(
          "%nOpen the console: %s/#token=%s%n%n",
          StartupReport.consoleUrl(environment), admin.token());
    }
  }

  private static boolean isTerminal() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
  }
}
