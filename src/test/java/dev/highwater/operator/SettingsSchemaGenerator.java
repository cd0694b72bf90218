package dev.highwater.operator;

import static dev.highwater.operator.SourceSchemas.FOR_FILES;

import dev.highwater.docs.SettingKinds;
import dev.highwater.operator.http.EnumNames;
import dev.highwater.source.DestinationDefinition;
import dev.highwater.source.config.SourceProperties;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Generates the JSON Schema of the settings file from Spring's configuration metadata and {@link
 * SourceSchemas}.
 */
final class SettingsSchemaGenerator {

  /** Read by path, because libraries have a resource of the same name. */
  private static final Path METADATA =
      Path.of("target/classes/META-INF/spring-configuration-metadata.json");

  /** The properties of each section, by its dotted name. */
  private final Map<String, Map<String, Object>> sections =
      new HashMap<>(Map.of("", new TreeMap<>()));

  Map<String, Object> generate() {
    for (JsonNode setting : JsonMapper.shared().readTree(METADATA).get("properties")) {
      Map<String, Object> schema = new TreeMap<>(schemaOf(setting.get("type").asString()));
      if (setting.get("name").asString().equals(DestinationDefinition.KEY)) {
        schema.put("additionalProperties", FOR_FILES.reference(SourceSchemas.DESTINATION));
      }
      if (setting.has("description")) {
        schema.put(
            "description",
            setting.get("description").asString().replaceAll("\\{@\\w+ ([^}]*)}", "$1"));
      }
      if (setting.has("defaultValue")) {
        schema.put("default", setting.get("defaultValue"));
      }
      put(setting.get("name").asString(), schema);
    }
    // Draft 7 is what most editors support. Spring's own settings, such as server.port, are not
    // checked.
    return Map.of(
        "$schema", "http://json-schema.org/draft-07/schema#",
        "title", "Highwater settings",
        "type", "object",
        "properties", section(""),
        "definitions", FOR_FILES.definitions());
  }

  private void put(String name, Map<String, Object> schema) {
    int dot = name.lastIndexOf('.');
    section(name.substring(0, Math.max(dot, 0))).put(name.substring(dot + 1), schema);
  }

  private Map<String, Object> section(String name) {
    Map<String, Object> properties = sections.get(name);
    if (properties == null) {
      properties = new TreeMap<>();
      sections.put(name, properties);
      put(name, FOR_FILES.object(properties, List.of()));
    }
    return properties;
  }

  private static Map<String, Object> schemaOf(String typeName) {
    if (typeName.endsWith(">")) {
      boolean isMap = typeName.startsWith("java.util.Map<");
      var entry =
          schemaOf(
              typeName
                  .substring(typeName.indexOf(isMap ? ',' : '<') + 1, typeName.length() - 1)
                  .strip());
      return isMap
          ? Map.of(
              "type",
              "object",
              "additionalProperties",
              entry,
              "patternProperties",
              Map.of("\\.", true))
          : FOR_FILES.list(entry);
    }
    Class<?> type = ClassUtils.resolveClassName(typeName, null);
    if (type == SourceProperties.class) {
      return FOR_FILES.reference(SourceSchemas.SOURCE);
    }
    if (type.isEnum()) {
      return FOR_FILES.oneOf(
          Stream.of(type.getEnumConstants()).map(value -> EnumNames.of((Enum<?>) value)).toList());
    }
    if (!type.isRecord()) {
      return FOR_FILES.scalar(SettingKinds.of(type));
    }
    Map<String, Object> properties = new TreeMap<>();
    for (RecordComponent component : type.getRecordComponents()) {
      properties.put(
          DataObjectPropertyName.toDashedForm(component.getName()),
          schemaOf(component.getGenericType().getTypeName()));
    }
    return FOR_FILES.object(properties, List.of());
  }
}
