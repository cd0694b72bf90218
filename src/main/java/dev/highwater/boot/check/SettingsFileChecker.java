package dev.highwater.boot.check;

import dev.highwater.cli.SettingsChecker;
import dev.highwater.config.Utf8Variables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code check FILE} with the profiles that the variables choose. If they choose none, a start
 * may still be given any, so it runs once for each profile that has a document in the file.
 */
final class SettingsFileChecker implements SettingsChecker {
  private static final int MAX_PROFILES = 20;

  private final UnaryOperator<@Nullable String> variables;

  /** The defaults never join another profile: Spring drops them once any is active. */
  private record OwnProfiles(List<String> active, List<String> defaults) {
    List<String> inEffect() {
      return active.isEmpty() ? defaults : active;
    }
  }

  SettingsFileChecker() {
    this(Utf8Variables.all());
  }

  SettingsFileChecker(Map<String, String> variables) {
    this.variables = variables::get;
  }

  @Override
  public Report check(Path file) {
    if (Files.isDirectory(file) || !Files.isReadable(file)) {
      return failed(
          file
              + (!Files.exists(file)
                  ? " does not exist"
                  : Files.isDirectory(file) ? " is not a file" : " cannot be read"));
    }
    if (file.toString().matches(".*[,;*].*")) {
      return failed("the name of a settings file must not contain a comma, semicolon or asterisk");
    }
    List<Report> reports = new ArrayList<>();
    try {
      boolean isChosen = !IsolatedSettings.chosenProfiles(variables).isEmpty();
      List<ProfileCondition> conditions = isChosen ? List.of() : ProfileCondition.allIn(file);
      if (conditions.size() > MAX_PROFILES) {
        return failed(file + " has more than " + MAX_PROFILES + " profiles");
      }
      OwnProfiles own = isChosen ? null : ownProfiles(file);
      // Their settings may be in files of their own.
      boolean checksOwn = own != null && !own.inEffect().isEmpty();
      for (ProfileCondition condition : conditions) {
        boolean appliesToOwn = own != null && condition.matches(own.inEffect());
        checksOwn |= appliesToOwn;
        for (List<String> profiles : condition.minimalMatches()) {
          boolean isCovered =
              own != null
                  && appliesToOwn
                  && (own.inEffect().containsAll(profiles) || ProfileCondition.isStandIn(profiles));
          if (!isCovered) {
            reports.add(check(file, condition, profiles, own == null ? List.of() : own.active()));
          }
        }
      }
      if (checksOwn || reports.isEmpty()) {
        reports.add(run(file, isChosen ? null : own == null ? List.of() : own.inEffect()));
      }
    } catch (IOException | RuntimeException e) {
      return failed(StartFailureReporter.explain(e));
    } catch (StackOverflowError _) {
      return failed("a setting is nested too deeply");
    }
    int sources = reports.stream().mapToInt(Report::sources).max().orElse(0);
    List<String> errors = all(reports, Report::errors);
    return new Report(
        sources,
        reports.stream().mapToInt(Report::sinks).max().orElse(0),
        sources == 0 && errors.isEmpty()
            ? List.of(file + " defines no source; list them under highwater.sources")
            : errors,
        all(reports, Report::warnings),
        all(reports, Report::unresolved));
  }

  /** A start may choose other profiles instead of the file's own, or in addition to them. */
  private Report check(
      Path file, ProfileCondition document, List<String> profiles, List<String> own) {
    Report alone = run(file, profiles);
    List<String> all = document.beside(own, profiles);
    Report joined = all.equals(profiles) || alone.errors().isEmpty() ? alone : run(file, all);
    if (alone.errors().isEmpty() || !joined.errors().isEmpty()) {
      return alone;
    }
    String condition = "with " + String.join(",", profiles) + " as the only profile, ";
    return new Report(
        joined.sources(),
        joined.sinks(),
        List.of(),
        Stream.concat(joined.warnings().stream(), alone.errors().stream().map(condition::concat))
            .toList(),
        joined.unresolved());
  }

  private Report run(Path file, @Nullable List<String> profiles) {
    return new SettingsFileCheck(new IsolatedSettings(file, profiles, variables)).run(file);
  }

  /** The profiles that the file activates; null if it cannot tell, as with an unset variable. */
  private @Nullable OwnProfiles ownProfiles(Path file) {
    try {
      var environment = new IsolatedSettings(file, null, variables).environment();
      return new OwnProfiles(
          List.of(environment.getActiveProfiles()),
          Stream.of(environment.getDefaultProfiles())
              .filter(one -> !one.equals("default"))
              .toList());
    } catch (RuntimeException e) {
      // Any other fault recurs in the check itself.
      return null;
    }
  }

  private static <T> List<T> all(List<Report> reports, Function<Report, List<T>> part) {
    return reports.stream().flatMap(report -> part.apply(report).stream()).distinct().toList();
  }

  private static Report failed(String error) {
    return new Report(0, 0, List.of(error), List.of(), List.of());
  }
}
