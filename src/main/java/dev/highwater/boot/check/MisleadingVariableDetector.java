package dev.highwater.boot.check;

import static dev.highwater.boot.check.UnknownSettingsCheck.asVariable;

import dev.highwater.boot.check.SettingNameTree.Step;
import dev.highwater.config.UnlistedSourcesPropertySource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Finds variables that name a setting, but in a spelling that is never read. */
record MisleadingVariableDetector(
    ConfigurableEnvironment environment, List<OriginTrackedMapPropertySource> files) {
  static List<String> of(ConfigurableEnvironment environment, SettingNameTree known) {
    var detector =
        new MisleadingVariableDetector(
            environment,
            environment.getPropertySources().stream()
                .map(
                    source ->
                        source instanceof UnlistedSourcesPropertySource file
                            ? file.getSource()
                            : source)
                .filter(OriginTrackedMapPropertySource.class::isInstance)
                .map(OriginTrackedMapPropertySource.class::cast)
                .toList());
    List<String> warnings = new ArrayList<>();
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof SystemEnvironmentPropertySource variables) {
        for (String name : new TreeSet<>(List.of(variables.getPropertyNames()))) {
          String fault = detector.faultOf(name, known);
          if (fault != null) {
            warnings.add("Environment variable " + name + fault);
          }
        }
      }
    }
    return warnings;
  }

  private @Nullable String faultOf(String variable, SettingNameTree known) {
    List<String> parts = UnknownSettingsCheck.partsOf(variable);
    List<Step> steps = parts == null ? null : known.stepsOf(parts);
    if (parts == null || steps == null) {
      return null;
    }
    String setting = nameOf(steps);
    String written = asVariable(KnownSettings.ROOT + "." + String.join(".", parts));
    if (!written.equals(asVariable(setting))
        && !isReadWithUnderscores(written, steps)
        && !UnknownSettingsCheck.references(environment).contains(variable)) {
      return " has no effect in this spelling; write " + asVariable(setting);
    }
    return null;
  }

  /**
   * Spring also looks for a name with an underscore for every dash. That cannot spell a dash in a
   * chosen name, and it does not list the keys of a map in that spelling.
   */
  private boolean isReadWithUnderscores(String written, List<Step> steps) {
    int end = steps.size();
    while (end > 0 && !steps.get(end - 1).isChosen()) {
      end--;
    }
    String entry = nameOf(steps.subList(0, end));
    int length = end + 1;
    return written.equals(asVariable(nameOf(steps).replace('-', '_')))
        && !entry.contains("-")
        && (end == 0
            || namesInFiles()
                .filter(name -> uniform(name).startsWith(entry + "."))
                .noneMatch(
                    name ->
                        Stream.of(name.split("\\."))
                            .limit(length)
                            .anyMatch(step -> step.contains("-"))));
  }

  private Stream<String> namesInFiles() {
    return files.stream().flatMap(file -> Stream.of(file.getPropertyNames()));
  }

  private static String nameOf(List<Step> steps) {
    return Stream.concat(Stream.of(KnownSettings.ROOT), steps.stream().map(Step::name))
        .collect(Collectors.joining("."));
  }

  private static String uniform(String name) {
    return name.replace("-", "").toLowerCase(Locale.ROOT);
  }
}
