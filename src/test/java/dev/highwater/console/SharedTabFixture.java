package dev.highwater.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.operator.TestApiClient;
import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import tools.jackson.databind.JsonNode;

/** One tab for all tests of a class, each of which stores a source of its own. */
abstract class SharedTabFixture extends ConsoleFixture {

  static final String SOURCES = "/api/v1/tenants/default/sources/";

  static ConsoleBrowser browser;

  final String consumerUrl = "http://127.0.0.1:" + consumer.getAddress().getPort();
  final TestApiClient api = TestApiClient.forOperatorPort(URI.create(operatorUrl()).getPort());

  @BeforeAll
  static void open() {
    browser = browser();
  }

  @AfterEach
  void noScriptFailed() {
    assertThat(browser.browserErrors()).isEmpty();
  }

  @AfterAll
  static void close() {
    // The browser is missing if the tests were skipped.
    try (var _ = browser) {}
  }

  /** Returns the status with which the consumer answers the source's hooks. */
  static AtomicInteger answer(String source, int first) {
    var status = new AtomicInteger(first);
    consumer.createContext(
        "/" + source,
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(status.get(), 0);
          exchange.getResponseBody().write("customer_id is <b>required</b>".getBytes(UTF_8));
          exchange.close();
        });
    return status;
  }

  void create(String source, String sinkSettings) {
    store(
        source,
        "{'type':'none','sinks':[{'name':'app','type':'http','url':'URL',%s}]}"
            .formatted(sinkSettings));
  }

  void store(String source, String settings) {
    api.post(
            SOURCES + source,
            settings.replace('\'', '"').replace("URL", consumerUrl + "/" + source))
        .is(201);
  }

  void awaitHook(String id, String field, String value) {
    await()
        .atMost(TIMEOUT)
        .until(() -> json("/api/v1/hooks/" + id).at(field).asString(""), value::equals);
  }

  JsonNode json(String path) {
    return api.get(path).is(200).json();
  }
}
