package dev.highwater.config;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.Resource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.UnicodeReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Loads YAML files with their text as typed. Spring Boot calls it instead of its own loader. */
@Order(2)
final class YamlFileLoader extends YamlPropertySourceLoader {
  /**
   * The part of a parser message that quotes the file. A secret that starts with * or ! is parsed
   * as an alias or tag and would appear there.
   */
  private static final Pattern QUOTED =
      Pattern.compile(
          "(?<=\\b(alias|tag|escape character)) .*|, but found(?! ').*", Pattern.DOTALL);

  private static final Pattern SPECIAL_START =
      Pattern.compile("\\b(alias|anchor|tag|block scalar)\\b|cannot start any token");

  private static final Pattern UNDECODED = Pattern.compile("\uFFFD");

  @Override
  public List<PropertySource<?>> load(String name, Resource resource) throws IOException {
    var limits = new SettingsFileLimits(resource);
    List<Map<String, Object>> documents =
        documents(resource, decode(resource, limits.read()), limits);
    List<PropertySource<?>> sources = new ArrayList<>();
    for (Map<String, Object> document : documents) {
      String number = documents.size() == 1 ? "" : " (document #" + sources.size() + ")";
      sources.add(new OriginTrackedMapPropertySource(name + number, document, true));
    }
    return UnlistedSourcesPropertySource.all(sources);
  }

  private static String decode(Resource file, byte[] bytes) throws IOException {
    try (var reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
      return reader.readAllAsString();
    } catch (CharacterCodingException e) {
      int line = firstLineWith(UNDECODED, new String(bytes, StandardCharsets.UTF_8));
      throw new SettingsFileException(
          file, "is not UTF-8" + (line == 0 ? "" : " in line " + line) + "; save it as UTF-8", e);
    }
  }

  private static List<Map<String, Object>> documents(
      Resource file, String yaml, SettingsFileLimits limits) {
    var options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE);
    options.setMaxAliasesForCollections(Integer.MAX_VALUE);
    List<Map<String, Object>> documents = new ArrayList<>();
    try {
      var composer =
          new Composer(new BoundedYamlParser(yaml, options, limits), new Resolver(), options);
      var flattener = new YamlFlattener(file, limits);
      Map<String, Object> all = new HashMap<>();
      while (composer.checkNode()) {
        Node root = composer.getNode();
        if (!root.getTag().equals(Tag.NULL)) {
          documents.add(flattener.flatten(root));
          all.putAll(documents.getLast());
        }
      }
      limits.addPlaceholders(all);
    } catch (YAMLException e) {
      int line = firstLineWith(YamlFlattener.NO_BREAK_SPACE, yaml);
      String hint = line == 0 ? "" : "; line " + line + " has a no-break space";
      // Without the cause, which quotes the line.
      throw new SettingsFileException(file, problem(e) + hint, null);
    }
    return documents;
  }

  /** Counts from 1; 0 if there is none. */
  private static int firstLineWith(Pattern character, String text) {
    Matcher found = character.matcher(text);
    return found.find() ? (int) text.substring(0, found.end()).lines().count() : 0;
  }

  /** Describes the error and its position without quoting the line, which may hold a secret. */
  private static String problem(YAMLException failure) {
    return switch (failure) {
      case MarkedYAMLException marked ->
          "is not YAML: "
              + QUOTED.matcher(marked.getProblem()).replaceFirst("")
              + at(marked.getProblemMark())
              + quotingHint(marked.getContext() + " " + marked.getProblem());
      case ReaderException character ->
          "is not YAML: there must be no character U+%04X in it"
              .formatted(character.getCodePoint());
      default -> "cannot be read: " + failure.getMessage();
    };
  }

  private static String quotingHint(String problem) {
    if (problem.contains("escape")) {
      return "; put a value with a backslash in single quotes";
    }
    if (problem.endsWith("but got {")) {
      return "; inside [ ] or { }, quote a value that has a {, as in [\"${NAME}\"]";
    }
    return SPECIAL_START.matcher(problem).find()
        ? "; quote a value that starts with *, &, !, @, %, `, | or >"
        : "";
  }

  static String at(@Nullable Mark mark) {
    return mark == null
        ? ""
        : " in line " + (mark.getLine() + 1) + ", column " + (mark.getColumn() + 1);
  }
}
