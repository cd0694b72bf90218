package dev.highwater.config;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;

/**
 * Loads properties files with their text as typed. Ordered before {@link YamlFileLoader} so that
 * they override YAML files, as in Spring Boot.
 */
@Order(1)
final class PropertiesFileLoader extends PropertiesPropertySourceLoader {
  @Override
  public List<PropertySource<?>> load(String name, Resource resource, @Nullable Charset charset)
      throws IOException {
    var limits = new SettingsFileLimits(resource);
    byte[] text = resource.isFile() ? limits.read() : null;
    Resource input =
        text == null || limits.pipe() == null
            ? resource
            : new ByteArrayResource(text, resource.getDescription()) {
              @Override
              public @Nullable String getFilename() {
                return resource.getFilename();
              }
            };
    if (text != null) {
      // Spring Boot splits the value of "name[]" at commas.
      limits.addNodes(SettingsFileLimits.count(text, '\n') + SettingsFileLimits.count(text, ','));
    }
    List<PropertySource<?>> documents = new ArrayList<>();
    Map<String, Object> all = new HashMap<>();
    for (PropertySource<?> document :
        super.load(name, input, charset == null ? charsetOf(resource, text) : charset)) {
      Map<String, Object> properties = ((OriginTrackedMapPropertySource) document).getSource();
      limits.addDocument();
      properties.forEach(limits::addValue);
      all.putAll(properties);
      documents.add(document);
    }
    limits.addPlaceholders(all);
    return UnlistedSourcesPropertySource.all(documents);
  }

  /**
   * UTF-8 if the file is valid UTF-8; Spring Boot's default, ISO-8859-1, would alter secrets. Null
   * otherwise, and for XML, which declares its encoding.
   */
  private static @Nullable Charset charsetOf(Resource resource, byte @Nullable [] text) {
    String file = resource.getFilename();
    if (file == null || file.endsWith(".xml") || text == null) {
      return null;
    }

    String utf8 = new String(text, StandardCharsets.UTF_8);
    // Neither byte of the mark of UTF-16 is valid in UTF-8.
    if (utf8.startsWith("\uFEFF") || utf8.startsWith("\uFFFD\uFFFD")) {
      throw new SettingsFileException(
          resource,
          "begins with a byte-order mark, which would be part of the first name; save it as UTF-8"
              + " without one",
          null);
    }
    return Arrays.equals(utf8.getBytes(StandardCharsets.UTF_8), text)
        ? StandardCharsets.UTF_8
        : null;
  }
}
