package dev.highwater.boot.check;

import dev.highwater.cli.SettingsChecker;
import dev.highwater.config.SettingsErrorMasker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.support.SpringFactoriesLoader;

/** Runs {@code check FILE}: once, or once for each profile that has a document in the file. */
final class SettingsFileChecker implements SettingsChecker {
  private static final int MAX_PROFILES = 20;

  private final UnaryOperator<@Nullable String> variables;

  SettingsFileChecker() {
    this.variables = System::getenv;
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
      List<List<String>> choices = new ArrayList<>(profilesIn(file));
      List<String> own = ownProfiles(file);
      // Their settings may be in files of their own.
      if (own != null && !own.isEmpty() && choices.stream().noneMatch(own::containsAll)) {
        choices.add(own);
      }
      for (List<String> profiles : choices) {
        reports.add(check(file, profiles, own));
      }
    } catch (IOException | RuntimeException e) {
      return failed(SettingsErrorMasker.of(Map.of()).explain(StartFailureReporter.explain(e)));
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
  private Report check(Path file, List<String> profiles, @Nullable List<String> own) {
    if (own != null && (own.isEmpty() || own.containsAll(profiles))) {
      return run(file, profiles, false);
    }
    Report alone = run(file, profiles, true);
    Report joined = own == null || alone.errors().isEmpty() ? alone : run(file, profiles, false);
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

  private Report run(Path file, List<String> profiles, boolean alone) {
    return new SettingsFileCheck(file, new IsolatedSettings(file, profiles, alone, variables))
        .run();
  }

  /** The profiles that the file activates; null if it cannot tell, as with an unset variable. */
  private @Nullable List<String> ownProfiles(Path file) {
    try {
      return List.of(
          new IsolatedSettings(file, List.of(), false, variables)
              .environment()
              .getActiveProfiles());
    } catch (RuntimeException e) {
      // Any other fault recurs in the check itself.
      return null;
    }
  }

  private static List<List<String>> profilesIn(Path file) throws IOException {
    String extension =
        file.toString().toLowerCase(Locale.ROOT).endsWith(".properties") ? "properties" : "yml";
    PropertySourceLoader loader =
        SpringFactoriesLoader.forDefaultResourceLocation(SettingsFileChecker.class.getClassLoader())
            .load(PropertySourceLoader.class)
            .stream()
            .filter(one -> List.of(one.getFileExtensions()).contains(extension))
            .findFirst()
            .orElseThrow();
    String key = "spring.config.activate.on-profile";
    List<List<String>> profiles =
        loader.load("file", new FileSystemResource(file)).stream()
            .flatMap(document -> Stream.of(key, key + "[0]").map(document::getProperty))
            .filter(Objects::nonNull)
            // "!cloud" needs no profile, and "prod & eu" needs both.
            .map(names -> names.toString().replaceAll("!\\s*[\\w.-]+", "").split("[^\\w.-]+"))
            .map(names -> Stream.of(names).filter(name -> !name.isEmpty()).toList())
            .distinct()
            .toList();
    if (profiles.size() > MAX_PROFILES) {
      throw new IllegalArgumentException(file + " has more than " + MAX_PROFILES + " profiles");
    }
    return profiles.isEmpty() ? List.of(List.of()) : profiles;
  }

  private static <T> List<T> all(List<Report> reports, Function<Report, List<T>> part) {
    return reports.stream().flatMap(report -> part.apply(report).stream()).distinct().toList();
  }

  private static Report failed(String error) {
    return new Report(0, 0, List.of(error), List.of(), List.of());
  }
}
