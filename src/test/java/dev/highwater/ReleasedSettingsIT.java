package dev.highwater;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.source.signature.TestCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * Every setting of the release is accepted and bound. Each has a value of its own, which is looked
 * for among all bound values: the field behind a setting may be renamed, but not ignored.
 */
class ReleasedSettingsIT {
  @TempDir Path home;

  @ParameterizedTest
  @CsvSource({
    "settings, yaml",
    "settings, HIGHWATER_DATADIR",
    "settings, HIGHWATER_DATA_DIR",
    "1.1.0/settings, yaml",
    "1.1.0/settings, HIGHWATER_DATADIR",
    "1.1.0/settings, HIGHWATER_DATA_DIR"
  })
  void everySettingIsBoundWhenSpelledLike(String file, String spelling) throws Exception {
    try (var scenario = new ReleaseScenario(home)) {
      // With backup.allow-new off, only an existing node starts.
      ReleasedDataIT.unpack(home, "data", "backup");
      Files.move(home.resolve("data"), home.resolve("other-data"));
      String settings = scenario.read(file + ".yml");
      Map<String, String> environment = new HashMap<>();
      environment.put("SERVER_PORT", "0");
      environment.put("MANAGEMENT_SERVER_PORT", "0");
      environment.put("MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE", "health,configprops");
      environment.put("MANAGEMENT_ENDPOINT_CONFIGPROPS_SHOWVALUES", "always");
      if (spelling.equals("yaml")) {
        Files.writeString(home.resolve("application.yml"), "highwater:\n" + settings.indent(2));
      } else {
        addVariables(
            "HIGHWATER",
            ReleaseBaseline.parseYaml(settings),
            spelling.endsWith("_DIR") ? "_" : "",
            environment);
      }
      try (var node = HighwaterProcess.start(home, environment)) {
        Set<String> bound = new TreeSet<>();
        for (JsonNode bean : scenario.json(node, "/actuator/configprops").findParents("prefix")) {
          if (bean.get("prefix").asString("").startsWith("highwater")) {
            addBound("", bean.get("properties"), bound);
          }
        }
        var facts = new ReleaseBaseline();
        bound.forEach(
            value ->
                facts.add(
                    "bound values",
                    value.replace(home.toString(), "").replaceAll("127.0.0.1:\\d+", "<sink>")));
        facts.addValues("tenants", scenario.json(node, "/api/v1/tenants"));
        facts.assertIncludes(file);
      }
    }
  }

  /** An unknown key, type or enum value fails the check. */
  @Test
  void everySourceAndSinkKeyPassesTheCheck() throws Exception {
    try (var scenario = new ReleaseScenario(home)) {
      writePem();
      Files.writeString(home.resolve("sources.yml"), scenario.read("sources.yml"));
      assertThat(
              HighwaterProcess.run(
                  home, Map.of(), "--check", "--spring.config.additional-location=sources.yml"))
          .contains("Sources: 46");
    }
  }

  /** Unlike {@code --check}, this command starts no node, so nothing calls a provider. */
  @Test
  void everySourceAndSinkKeyThatRelease110AddedPassesTheCheck() throws Exception {
    try (var scenario = new ReleaseScenario(home)) {
      writePem();
      String certificate = Files.readString(home.resolve("ca.pem"));
      scenario.define(Map.of("certificate", certificate.replaceAll("\\R", "\\\\n")));
      Files.writeString(home.resolve("sources.yml"), scenario.read("1.1.0/sources.yml"));
      assertThat(HighwaterProcess.run(home, Map.of(), "check", "sources.yml", "--json"))
          .contains(
              "\"ok\":true",
              "\"sources\":37",
              "\"sinks\":43",
              "\"errors\":[]",
              "\"warnings\":[",
              "\"unresolved\":[]");
    }
  }

  private void writePem() throws Exception {
    Path keys = TestCertificates.create().authority("test").keys("test");
    char[] password = TestCertificates.PASSWORD.toCharArray();
    var store = KeyStore.getInstance(keys.toFile(), password);
    String certificate = pem("CERTIFICATE", store.getCertificate("test").getEncoded());
    Files.writeString(home.resolve("ca.pem"), certificate);
    Files.writeString(
        home.resolve("tls.pem"),
        certificate + pem("PRIVATE KEY", store.getKey("test", password).getEncoded()));
    var rsa = KeyPairGenerator.getInstance("RSA").generateKeyPair();
    Files.writeString(home.resolve("rsa.pem"), pem("PRIVATE KEY", rsa.getPrivate().getEncoded()));
  }

  private static String pem(String label, byte[] content) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(label, Base64.getMimeEncoder().encodeToString(content), label);
  }

  private static void addVariables(
      String name, JsonNode node, String dash, Map<String, String> variables) {
    if (node.isObject()) {
      node.forEachEntry(
          (key, child) ->
              addVariables(
                  name + "_" + key.replace("-", dash).toUpperCase(Locale.ROOT),
                  child,
                  dash,
                  variables));
    } else if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        addVariables(name + "_" + i, node.get(i), dash, variables);
      }
    } else {
      // The release takes this map in one spelling only, and warns of the other.
      variables.put(
          name.replace("AUTHORIZATION_PARAMETERS", "AUTHORIZATIONPARAMETERS"), node.asString());
    }
  }

  private static void addBound(String name, JsonNode node, Set<String> values) {
    if (node.isObject()) {
      node.forEachEntry((key, child) -> addBound(key, child, values));
    } else if (node.isArray()) {
      node.forEach(item -> addBound(name, item, values));
    } else {
      // Booleans cannot have values of their own.
      values.add(node.isBoolean() ? name + "=" + node : node.asString());
    }
  }
}
