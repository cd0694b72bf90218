package dev.highwater.release;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Turns a JSON Schema or an OpenAPI document into facts. Each fact is something that a user may
 * rely on, so a description that allows more or promises more keeps them all.
 */
final class ReleaseSchemas {
  private final JsonNode document;
  private final ReleaseBaseline facts = new ReleaseBaseline();
  private final Set<String> described = new HashSet<>();

  /** A request must go on being accepted, and a response must go on having its fields. */
  private enum Use {
    REQUEST,
    RESPONSE,
    /** A file, whose schema's definitions have no permanent names. */
    FILE
  }

  private ReleaseSchemas(JsonNode document) {
    this.document = document;
  }

  /** Every key of a file, with its types, values and default. */
  static ReleaseBaseline ofFile(JsonNode schema) {
    var schemas = new ReleaseSchemas(schema);
    schemas.add(Use.FILE, "$", "", schema);
    return schemas.facts;
  }

  /** Every operation and schema, under the names that generated clients use. */
  static ReleaseBaseline ofApi(JsonNode openApi) {
    var schemas = new ReleaseSchemas(openApi);
    for (var path : openApi.get("paths").properties()) {
      path.getValue()
          .forEachEntry(
              (method, operation) -> schemas.addOperation(method + " " + path.getKey(), operation));
    }
    return schemas.facts;
  }

  private void addOperation(String route, JsonNode operation) {
    facts.add(route, operation.get("operationId").asString());
    operation.path("tags").forEach(tag -> facts.add(route, "tag " + tag.asString()));
    for (JsonNode parameter : operation.path("parameters")) {
      String name = parameter.get("in").asString() + " " + parameter.get("name").asString();
      add(Use.REQUEST, route, name, parameter.get("schema"));
      if (!parameter.path("required").asBoolean(false)) {
        facts.add(route, name + " optional");
      }
    }
    addContent(Use.REQUEST, route, "request", operation.path("requestBody"));
    for (var response : operation.get("responses").properties()) {
      String status = response.getKey();
      facts.add(route, status);
      response.getValue().path("headers").propertyNames().forEach(name -> facts.add(route, name));
      addContent(Use.RESPONSE, route, status, response.getValue());
    }
  }

  private void addContent(Use use, String route, String name, JsonNode message) {
    message
        .path("content")
        .forEachEntry((type, media) -> add(use, route, name + " " + type, media.path("schema")));
  }

  private void add(Use use, String subject, String path, JsonNode schema) {
    if (schema.has("$ref")) {
      addReference(use, subject, path, schema.get("$ref").asString());
    }
    JsonNode types = schema.path("type");
    (types.isString() ? Stream.of(types) : types.valueStream())
        .forEach(type -> facts.add(subject, path + ":" + type.asString()));
    schema.path("enum").forEach(value -> facts.add(subject, path + "=" + value));
    if (schema.has("const")) {
      facts.add(subject, path + "=" + schema.get("const"));
    }
    if (schema.has("default")) {
      facts.add(subject, path + " default " + schema.get("default"));
    }
    Stream.of("anyOf", "oneOf", "allOf")
        .flatMap(keyword -> schema.path(keyword).valueStream())
        .forEach(branch -> add(use, subject, path, branch));
    if (schema.has("then")) {
      String type = schema.at("/if/properties/type/const").asString("");
      add(use, subject, path + "(" + type + ")", schema.get("then"));
    }
    if (schema.has("else")) {
      add(use, subject, path, schema.get("else"));
    }
    if (schema.has("items")) {
      add(use, subject, path + "[]", schema.get("items"));
    }
    if (schema.path("additionalProperties").isObject()) {
      add(use, subject, path + ".*", schema.get("additionalProperties"));
    }
    addProperties(use, subject + path, schema);
  }

  private void addReference(Use use, String subject, String path, String reference) {
    JsonNode target = document.at(reference.substring(1));
    if (use == Use.FILE) {
      // A tenant's sources repeat all the others' keys.
      if (!(subject + path).endsWith(".tenants.*.sources.*")) {
        add(use, subject, path, target);
      }
      return;
    }
    String name = reference.substring(reference.lastIndexOf('/') + 1);
    facts.add(subject, path + ":" + name);
    if (described.add(use + name)) {
      add(use, name, "", target);
    }
  }

  private void addProperties(Use use, String subject, JsonNode schema) {
    for (var property : schema.path("properties").properties()) {
      String name = property.getKey();
      boolean required =
          schema.path("required").valueStream().anyMatch(item -> item.asString().equals(name));
      if (use == Use.RESPONSE ? required : !required) {
        facts.add(subject, "." + name + (required ? " required" : " optional"));
      }
      add(use, subject, "." + name, property.getValue());
    }
  }
}
