package dev.highwater.console;

import dev.highwater.sink.TestBroker;
import dev.highwater.testing.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code .ci/tools/sign-in-servers.js}: npm's {@code oidc-provider} and a balancer. */
record SignInServers(Process process, String issuer, String balancer) implements AutoCloseable {
  static SignInServers start() {
    if (!Files.isDirectory(Path.of(".ci/tools/node_modules/oidc-provider"))) {
      TestBroker.missing("oidc-provider is missing. To enable, run npm ci --prefix .ci/tools.");
    }
    Path log = Path.of("target/sign-in-servers.log");
    Process process;
    try {
      process =
          Programs.command("node", ".ci/tools/sign-in-servers.js")
              .redirectError(log.toFile())
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String[] ready =
        process
            .inputReader()
            .lines()
            .filter(line -> line.startsWith("ready "))
            .findFirst()
            .orElseThrow(() -> new AssertionError("the servers did not start; see " + log))
            .split(" ", 3);
    return new SignInServers(process, ready[1], ready[2]);
  }

  /** Changes fields of the script's {@code state}, and returns all of it. */
  JsonNode set(Map<String, ?> changes) throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create(balancer + "/control"))
            .PUT(BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(changes)));
    return JsonMapper.shared()
        .readTree(ConsoleFixture.client.send(request.build(), BodyHandlers.ofString()).body());
  }

  int count(String name) throws IOException, InterruptedException {
    return set(Map.of()).get(name).asInt();
  }

  @Override
  public void close() {
    process.destroy();
  }
}
