package dev.highwater;

import dev.highwater.boot.HeapLimitReport;
import dev.highwater.boot.IdleMemoryTask;
import dev.highwater.boot.StartupReport;
import dev.highwater.boot.check.CheckResult;
import dev.highwater.boot.check.CheckSettingsCommand;
import dev.highwater.boot.check.VerifyBackupOrArchiveCommand;
import dev.highwater.boot.check.VerifyStoreCommand;
import dev.highwater.cli.CliRunner;
import dev.highwater.retention.archive.ArchiveVerifier;
import dev.highwater.retention.backup.BackupVerifier;
import dev.highwater.store.StoreException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.security.Security;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.servlet.autoconfigure.HttpEncodingAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcObservationAutoConfiguration;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.FilterType;
import org.springframework.context.annotation.Import;

/** Starts the receiver. */
// Intake has its own meters and needs no encoding filter. These two took a twelfth of its CPU
// profile.
@SpringBootApplication(
    exclude = {WebMvcObservationAutoConfiguration.class, HttpEncodingAutoConfiguration.class})
// Replaces the default scan, which reads every class and took a tenth of the startup time.
@ComponentScan(
    resourcePattern = "**/*Configuration.class",
    excludeFilters = {
      @ComponentScan.Filter(type = FilterType.CUSTOM, classes = TypeExcludeFilter.class),
      @ComponentScan.Filter(
          type = FilterType.CUSTOM,
          classes = AutoConfigurationExcludeFilter.class),
      // The API and console belong only to the operator port's context.
      @ComponentScan.Filter(
          type = FilterType.REGEX,
          pattern = "dev\\.highwater\\.operator\\.(?!(audit|drain|search|security)\\.).*")
    })
// Spring Boot reads every class of this package in search of Jackson mixins, of which there are
// none. The default is the whole application.
@AutoConfigurationPackage(basePackages = "dev.highwater.operator.http")
@Import({HeapLimitReport.class, StartupReport.class})
public class Highwater {
  private static final String JSON = "--json";
  private static final List<String> HELP_AND_VERSION = List.of("-h", "--help", "-V", "--version");
  private static final List<String> CHECKS =
      List.of("--check", "--verify-store", "--verify-backup", "--verify-archive");
  private static final List<String> SWITCHES = List.of(JSON, "--debug", "--trace");

  /**
   * Runs the server, or the command or check that the arguments name. A failed start is explained
   * by {@code StartFailureReporter} and exits with status 1, even if other threads are still alive.
   */
  public static void main(String[] args) {
    List<String> arguments = List.of(args);
    if (isCommand(arguments)) {
      // Until Spring configures logging, libraries would log requests to standard output.
      LoggingSystem.get(Highwater.class.getClassLoader()).setLogLevel(null, LogLevel.OFF);
      var commands = new CliRunner(Clock.system(ZoneId.systemDefault()));
      System.exit(commands.run(args, writer(System.out), writer(System.err)));
    }
    String mistake = mistakeIn(arguments);
    if (mistake != null) {
      // Only a warning: a command line that started the first release must still start a node.
      System.err.println("Warning: " + mistake + " It is ignored; see --help.");
    }
    if (!Collections.disjoint(arguments, CHECKS)) {
      System.exit(checkAndReport(arguments) ? 0 : 1);
    }
    shortenDnsCache();
    try {
      SpringApplication.run(Highwater.class, args);
      IdleMemoryTask.start();
    } catch (SpringApplication.AbandonedRunException e) {
      throw e; // a tool that only wanted the context prepared
    } catch (RuntimeException | Error e) {
      System.exit(1);
    }
  }

  /** Decided here, so that a normal start does not load the command classes. */
  static boolean isCommand(List<String> arguments) {
    String first = arguments.isEmpty() ? "" : arguments.getFirst();
    // Any word counts, so that a misspelt command fails instead of starting a node.
    return (!first.isEmpty() && !first.startsWith("-"))
        || !Collections.disjoint(arguments, HELP_AND_VERSION)
        || (arguments.contains(JSON) && Collections.disjoint(arguments, CHECKS));
  }

  /**
   * Describes the first argument that Spring would ignore, such as {@code --chek}. Values are left
   * out, as they may be secrets.
   */
  static @Nullable String mistakeIn(List<String> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      String name = argument.split("=", 2)[0];
      if (CHECKS.contains(name) && !name.equals(argument)) {
        return name + " takes no value.";
      }
      if (argument.matches("--[A-Za-z][A-Za-z-]*|-(v|version|help|check)")
          && !CHECKS.contains(argument)
          && !SWITCHES.contains(argument)) {
        return "Unknown option " + argument + ". A command's options follow the command.";
      }
      if (!argument.isBlank() && !argument.startsWith("-")) {
        return "Argument "
            + (i + 1)
            + " is not a setting. Write --SETTING=VALUE without spaces, or put the command first.";
      }
    }
    return null;
  }

  private static boolean checkAndReport(List<String> arguments) {
    if (!arguments.contains(JSON)) {
      return check(arguments).ok();
    }
    // The text report and log lines must not mix with the JSON.
    PrintStream out = System.out;
    System.setOut(System.err);
    CheckResult result = check(arguments);
    out.println(result.toJson());
    return result.ok();
  }

  private static CheckResult check(List<String> arguments) {
    String[] settings =
        arguments.stream()
            .filter(argument -> !CHECKS.contains(argument) && !argument.equals(JSON))
            .toArray(String[]::new);
    try {
      if (arguments.contains("--check")) {
        return CheckSettingsCommand.run(Highwater.class, settings);
      }
      if (arguments.contains("--verify-store")) {
        return VerifyStoreCommand.run(settings);
      }
      return VerifyBackupOrArchiveCommand.run(
          arguments.contains("--verify-backup") ? BackupVerifier.class : ArchiveVerifier.class,
          settings);
    } catch (StoreException e) {
      System.err.println("Cannot read the store: " + e.getMessage());
      return CheckResult.FAILED;
    } catch (RuntimeException | Error e) {
      return CheckResult.FAILED;
    }
  }

  private static PrintWriter writer(PrintStream stream) {
    return new PrintWriter(stream, true, stream.charset());
  }

  /** Managed brokers fail over by moving a name, which Java would otherwise cache for 30 s. */
  private static void shortenDnsCache() {
    String key = "networkaddress.cache.ttl";
    if (Security.getProperty(key) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
      Security.setProperty(key, "5");
    }
  }
}
