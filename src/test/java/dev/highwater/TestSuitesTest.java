package dev.highwater;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.suite.api.ExcludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeTags;
import org.springframework.util.AntPathMatcher;

/**
 * The POM and the suites select tests by name, so a mismatch would silently drop or repeat some.
 */
@Tag("fast")
class TestSuitesTest {
  private static final Path ROOT = Path.of("src/test/java");
  private static final AntPathMatcher MATCHER = new AntPathMatcher();

  /** By class name. */
  private static final Map<String, String> SOURCES = new TreeMap<>();

  private static String pom = "";

  @BeforeAll
  static void read() throws IOException {
    pom = Files.readString(Path.of("pom.xml"));
    try (var files = Files.walk(ROOT)) {
      for (Path file : files.filter(one -> one.toString().endsWith(".java")).toList()) {
        String name = ROOT.relativize(file).toString().replace(File.separatorChar, '.');
        SOURCES.put(name.replaceFirst("\\.java$", ""), Files.readString(file));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"full", "endurance"})
  void theProfileRunsEveryTestClassExactlyOnce(String profile) {
    String settings = between(pom, "<id>" + profile + "</id>", "</profile>");

    assertThat(classesRunWith(settings)).isNotEmpty().containsExactlyInAnyOrderElementsOf(tests());
  }

  @Test
  void theDefaultBuildRunsTheFastClassesAndTheWritePathOnce() {
    List<String> wanted =
        tests().stream()
            .filter(
                name ->
                    hasTag(name, "fast")
                        || name.matches("dev\\.highwater\\.(queue|store)\\..*Test"))
            .toList();

    assertThat(classesRunWith(between(pom, "<properties>", "</properties>")))
        .doesNotHaveDuplicates()
        .containsAll(wanted)
        .contains("dev.highwater.KillIT");
  }

  @Test
  void everyPatternOfTheDefaultBuildMatchesAClass() {
    assertThat(patterns("${tests.excluded},${jar-tests.included}", pom))
        .allMatch(pattern -> SOURCES.keySet().stream().anyMatch(name -> matches(pattern, name)));
  }

  @Test
  void aClassWithTestsHasANameThatTheBuildFinds() {
    var test = Pattern.compile("(?m)^ +@(\\w*Test|TestFactory|TestTemplate|Nested)\\b");
    var inherited = Pattern.compile("(?m)^(public )?(abstract class|interface) ");

    assertThat(SOURCES.keySet())
        .filteredOn(name -> test.matcher(SOURCES.get(name)).find())
        .filteredOn(name -> !inherited.matcher(SOURCES.get(name)).find())
        .isSubsetOf(tests());
  }

  private static List<String> tests() {
    return SOURCES.keySet().stream().filter(name -> name.matches(".*(Test|IT)")).toList();
  }

  /** What Surefire and Failsafe run, given the part of the POM that sets their properties. */
  private static List<String> classesRunWith(String settings) {
    return Stream.of("surefire", "failsafe")
        .map(name -> between(pom, "<artifactId>maven-" + name + "-plugin<", "</plugin>"))
        .flatMap(plugin -> selected(plugin, settings))
        .flatMap(name -> name.endsWith("Suite") ? members(name) : Stream.of(name))
        .toList();
  }

  private static Stream<String> selected(String plugin, String settings) {
    List<String> includes = patterns(values(plugin, "include"), settings);
    List<String> excludes = patterns(values(plugin, "exclude"), settings);
    return SOURCES.keySet().stream()
        .filter(name -> includes.stream().anyMatch(pattern -> matches(pattern, name)))
        .filter(name -> excludes.stream().noneMatch(pattern -> matches(pattern, name)));
  }

  private static Stream<String> members(String name) {
    Class<?> suite;
    try {
      suite = Class.forName(name);
    } catch (ClassNotFoundException e) {
      throw new LinkageError(name, e);
    }
    var included = suite.getAnnotation(IncludeClassNamePatterns.class);
    var excluded = suite.getAnnotation(ExcludeClassNamePatterns.class);
    var tags = suite.getAnnotation(IncludeTags.class);
    return tests().stream()
        .filter(test -> Stream.of(included.value()).anyMatch(test::matches))
        .filter(test -> excluded == null || Stream.of(excluded.value()).noneMatch(test::matches))
        .filter(test -> tags == null || Stream.of(tags.value()).anyMatch(tag -> hasTag(test, tag)));
  }

  private static boolean hasTag(String name, String tag) {
    return SOURCES.getOrDefault(name, "").contains("\n@Tag(\"" + tag + "\")");
  }

  /** The contents of all elements of that name, separated by commas. */
  private static String values(String xml, String element) {
    return String.join(
        ",",
        Pattern.compile("<" + element + ">([^<]*)<")
            .matcher(xml)
            .results()
            .map(found -> found.group(1))
            .toList());
  }

  /** Fills in the properties of a list, and splits it. */
  private static List<String> patterns(String list, String settings) {
    String filled =
        Pattern.compile("\\$\\{(.*?)}")
            .matcher(list)
            .replaceAll(found -> between(settings, "<" + found.group(1) + ">", "<"));
    return Stream.of(filled.split(",", -1)).map(String::strip).toList();
  }

  private static boolean matches(String pattern, String name) {
    return MATCHER.match(pattern, name.replace('.', '/') + ".java");
  }

  private static String between(String text, String start, String end) {
    int at = text.indexOf(start);
    assertThat(at).as("the position of %s in pom.xml", start).isNotNegative();
    return text.substring(at + start.length(), text.indexOf(end, at + start.length()));
  }
}
