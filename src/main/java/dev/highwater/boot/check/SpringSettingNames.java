package dev.highwater.boot.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The names of the settings outside {@code highwater}, from the libraries' own metadata. */
final class SpringSettingNames {
  private final Set<String> names = new HashSet<>(Set.of("info", "spring.config.onnotfound"));

  /** Maps and lists, below which the metadata names nothing. */
  private final Set<String> open = new HashSet<>(Set.of("info"));

  SpringSettingNames(ClassLoader loader) {
    try {
      for (URL file :
          Collections.list(loader.getResources("META-INF/spring-configuration-metadata.json"))) {
        try (var in = file.openStream()) {
          JsonMapper.shared().readTree(in).path("properties").forEach(this::add);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the metadata of the settings", e);
    }
  }

  private void add(JsonNode property) {
    // That level marks a setting which is no longer read.
    if (!property.at("/deprecation/level").asString("").equals("error")) {
      String name = uniform(property.path("name").asString());
      names.add(name);
      if (property.path("type").asString("").matches(".*(<.*|\\[]|\\.Properties)")) {
        open.add(name);
      }
    }
  }

  /**
   * Whether the key is a setting.
   *
   * @param isEmpty whether it has no value, which a section may lack too
   */
  boolean contains(String key, boolean isEmpty) {
    String name = uniform(key);
    return names.contains(name)
        || open.stream().anyMatch(map -> name.startsWith(map + ".") || name.startsWith(map + "["))
        || (isEmpty && names.stream().anyMatch(known -> known.startsWith(name + ".")));
  }

  /** The names between the dots of all settings. */
  Stream<String> parts() {
    return names.stream().flatMap(name -> Stream.of(name.split("\\.")));
  }

  static String uniform(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
  }
}
