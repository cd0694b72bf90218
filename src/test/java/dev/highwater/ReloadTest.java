package dev.highwater;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.cli.CliRunner;
import dev.highwater.cluster.TestConsumer;
import dev.highwater.cluster.TestConsumer.Received;
import dev.highwater.dispatch.BreakerStatus;
import dev.highwater.dispatch.Dispatcher;
import dev.highwater.dispatch.SinkStats;
import dev.highwater.hook.SourceRef;
import dev.highwater.notification.StoredProblemMutes;
import dev.highwater.operator.TestApiClient;
import dev.highwater.operator.TestApiClient.ApiResponse;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.queue.WriterService;
import dev.highwater.source.Source;
import dev.highwater.source.SourceDirectory;
import dev.highwater.source.registry.RemovedSinkCache;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;

/** Changes the files of one running node, and receives its notifications. */
@ExtendWith(OutputCaptureExtension.class)
class ReloadTest {
  private static final TestConsumer consumer = new TestConsumer();
  @TempDir static Path directory;
  private static ConfigurableApplicationContext context;
  private static TestApiClient api;
  private static TestApiClient provider;

  @BeforeAll
  static void start() throws IOException {
    write("token", "first");
    configure();
    context =
        new SpringApplicationBuilder(Highwater.class)
            .run(
                "--server.port=0",
                "--management.server.port=0",
                "--highwater.shutdown.grace=0s",
                "--highwater.store.ballast=0",
                "--highwater.reload.interval=20ms",
                "--highwater.data-dir=" + directory.resolve("data"),
                "--spring.config.import=" + directory.resolve("settings.yml"));
    api = TestApiClient.forOperatorPort(port("management"));
    provider = TestApiClient.forPublicPort(port("server"));

    // Before any reload, so that it shows that the start recorded its files.
    write("token", "second");
    await().until(() -> post("shop").status() == 201);
  }

  @AfterEach
  void restore() throws IOException {
    write("token", "second");
    apply();
  }

  @AfterAll
  static void stop() {
    context.close();
    consumer.close();
  }

  private static int port(String kind) {
    return context.getEnvironment().getRequiredProperty("local." + kind + ".port", Integer.class);
  }

  private static void write(String name, String text) throws IOException {
    Files.move(
        Files.writeString(directory.resolve("new"), text),
        directory.resolve(name),
        StandardCopyOption.ATOMIC_MOVE);
  }

  /** Writes the source shop, and these lines below {@code highwater}. */
  private static void configure(String... lines) throws IOException {
    String shop =
        source("shop", "type: bearer, secrets: ['file:" + directory.resolve("token") + "']", "");
    write("settings.yml", "highwater:\n" + (shop + "\n" + String.join("\n", lines)).indent(2));
  }

  private static String source(String name, String settings, String sinkSettings) {
    return "sources.%s: {%s, sinks: [{name: out, type: http, url: '%s', %s}]}"
        .formatted(name, settings, consumer.url(name), sinkSettings);
  }

  private static String target(String name, String settings) {
    return "notifications.targets.%s: {url: '%s', %s}"
        .formatted(name, consumer.url(name), settings);
  }

  private static ApiResponse reload() {
    return api.call("POST", "/api/v1/reload", "");
  }

  private static void apply(String... lines) throws IOException {
    configure(lines);
    ApiResponse response = reload();
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    assertThat(response.json().at("/nodes/0/restartRequired")).isEmpty();
  }

  private static ApiResponse post(String source) {
    return provider.call("POST", "/webhooks/" + source, "{}", "Authorization", "Bearer second");
  }

  private static String send(String source) {
    ApiResponse response = post(source);
    assertThat(response.status()).as(response.body()).isEqualTo(201);
    return response.json().path("id").asString();
  }

  private static JsonNode awaitState(String state) {
    return await()
        .until(
            () -> api.get("/actuator/health").json().at("/components/reload/details"),
            details -> details.path("state").asString().equals(state));
  }

  private static SinkStats sinkOf(String source) {
    return context.getBean(Dispatcher.class).stats().sinksOf(SourceRef.of(source)).getFirst();
  }

  private static Received awaitNotification(String target, String text) {
    return await(text)
        .until(
            () ->
                consumer.deliveries().stream()
                    .filter(
                        request -> request.path().equals(target) && request.body().contains(text))
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private static JsonNode problemsOf(String source) {
    return api.get("/api/v1/problems?source=" + source).is(200).json().path("items");
  }

  private static JsonNode awaitProblem(String source, String kind) {
    return await(kind)
        .until(
            () ->
                problemsOf(source)
                    .valueStream()
                    .filter(problem -> problem.path("kind").asString().equals(kind))
                    .findAny(),
            Optional::isPresent)
        .orElseThrow();
  }

  @Test
  void aWrongSecretIsAProblemThatCanBeMutedAndEndsWithTheFirstVerifiedHook()
      throws IOException, StoreException {
    apply(source("typo", "type: bearer, secrets: [secnod]", ""));
    for (int i = 0; i < 10; i++) {
      post("typo").is(401);
    }
    JsonNode problem = awaitProblem("typo", "rejections");
    assertThat(problem.path("count").asLong()).isEqualTo(10);
    assertThat(problem.toString()).contains("secret").doesNotContain("secnod", "second");

    String id = problem.path("id").asString();
    String mute = "/api/v1/problems/" + id + "/mute";
    assertThat(api.call("PUT", mute, "{\"for\":\"31d\"}").is(400).body()).contains("1s to 30d");
    assertThat(api.call("PUT", mute, "{\"for\":\"1M\"}").is(400).body()).contains("or months");
    JsonNode muted = api.call("PUT", mute, "{\"for\":\"2 hours\"}").is(200).json();
    assertThat(problemsOf("typo&muted=false")).isEmpty();
    assertThat(api.get("/api/v1/audit").body()).contains(mute);
    var afterRestart =
        new StoredProblemMutes(
            context.getBean(Store.class),
            context.getBean(WriterService.class),
            context.getBean(WriteQueueStatusReader.class));
    assertThat(afterRestart.until(id, Instant.now()))
        .isEqualTo(muted.path("mutedUntil").asString());
    assertThat(afterRestart.until(id, Instant.now().plus(Duration.ofDays(10))))
        .as("the wall clock does not end it")
        .isNotNull();
    api.delete(mute).is(204);

    apply(
        source("typo", "type: bearer, secrets: [second]", ""),
        "notifications.console-url: https://ops.example.com",
        target("linked", "events: [rejections]"));
    assertThat(awaitNotification("linked", id).body())
        .contains("\"status\":401", "\"https://ops.example.com/console/#/problems/" + id + "\"");
    send("typo");
    await().until(() -> problemsOf("typo").isEmpty());
  }

  @Test
  void whatARenamedSinkLeavesIsAProblemUntilItsNameReturns() throws IOException {
    String before = source("renamed", "type: none", "");
    apply(before);
    api.post("/api/v1/sinks/default/renamed/out/pause", null).is(200);
    api.post("/api/v1/hooks/" + send("renamed") + "/give-up", null).is(202);
    String giveUp = "/api/v1/hooks/" + send("renamed") + "/give-up";

    apply(before.replace("name: out", "name: next"));

    assertThat(awaitProblem("renamed", "sink_removed").path("count").asInt()).isOne();
    assertThat(problemsOf("renamed").findValuesAsString("id"))
        .containsExactlyInAnyOrder(
            "sink_removed.default.renamed.out", "dead_letters.default.renamed.out");
    for (String call : List.of(giveUp, giveUp + "?sink=out")) {
      assertThat(api.post(call, null).problem(409, "conflict"))
          .contains("Sink out", "no longer configured");
    }
    JsonNode page = api.post("/api/v1/hooks/give-up?source=renamed", null).is(202).json();
    assertThat(page.at("/notes/0/reason").asString()).isEqualTo("sink-removed");

    apply(before);
    api.post(giveUp, null).is(202);
    await().until(() -> !problemsOf("renamed").toString().contains("sink_removed"));
    api.delete("/api/v1/dead-letters?tenant=default&source=renamed&sink=out");
  }

  @Test
  void aHookForARemovedSourceIsAProblemUntilTheSourceReturns() throws IOException {
    String source = source("gone", "type: none", "");
    String target = target("missing", "events: [source]");
    apply(source, target);
    apply(target);
    post("never").is(404);
    provider.get("/webhooks/gone").is(404);
    post("gone").is(404);

    assertThat(awaitProblem("gone", "source_removed").path("count").asInt()).isOne();
    assertThat(problemsOf("never")).as("a guessed name").isEmpty();
    awaitNotification("missing", "source.missing");

    apply(source, target);
    awaitNotification("missing", "source.recovered");
    assertThat(problemsOf("gone")).isEmpty();
  }

  @Test
  void hooksWithARefusedSubPathAreAProblemOfTheirSource() throws IOException {
    apply(source("topics", "type: none", ""), target("paths", "events: [rejections]"));
    provider.get("/webhooks/default/topics/robots.txt").is(404);
    for (int i = 0; i < 5; i++) {
      post("topics/orders").is(404);
      post("default/topics/orders").is(404);
    }

    JsonNode problem = awaitProblem("topics", "rejections");
    assertThat(problem.path("count").asLong()).isEqualTo(10);
    assertThat(problem.path("cause").asString()).contains("The path continues");
    assertThat(problem.path("action").asString()).contains("sub-paths: true");
    assertThat(awaitNotification("paths", "rejections.default.topics").body())
        .contains("10 unknown_source");
    send("topics");
    await().until(() -> problemsOf("topics").isEmpty());
  }

  /** Runs a command against that port, and returns all that it prints. */
  private static String outputOf(String command, String portKind) {
    var text = new StringWriter();
    var out = new PrintWriter(text, true);
    String line = command + " --url=http://127.0.0.1:" + port(portKind);
    var _ = new CliRunner(Clock.systemUTC()).run(line.split(" "), out, out);
    return text.toString();
  }

  @Test
  void givingUpTheBacklogOfARemovedSourceSaysWhyNothingChanged() throws IOException {
    String before = source("retired", "type: none", "");
    apply(before);
    api.post("/api/v1/sinks/default/retired/out/pause", null).is(200);
    send("retired");
    apply();

    for (String action : List.of("--give-up", "--replay")) {
      assertThat(outputOf("search --source retired " + action, "management"))
          .contains("skipped: 1", "Sink out: the sink is no longer configured")
          .contains("There is no source default/retired")
          .doesNotContain("--was dead");
    }

    apply(before);
    assertThat(outputOf("search --source retired --give-up", "management")).contains("--was dead");
    api.delete("/api/v1/dead-letters?tenant=default&source=retired&sink=out");
  }

  @Test
  void aCommandSentToThePublicPortAsksForTheOperatorPort() {
    for (String command : List.of("status", "problems", "drain", "search --source shop", "tail")) {
      assertThat(outputOf(command, "server"))
          .as(command)
          .contains("is the public port", "operator port")
          .doesNotContain("Send hooks");
    }
  }

  @Test
  void theAdviceOnADrainNamesSinksWhoseHooksAreNotDueAndHowToSendThem() throws IOException {
    String keyed = "order-by: 'header:authorization', ";
    Map<String, String> sinks =
        Map.of(
            "delayed",
            "delay: 1h",
            "delayed-keys",
            keyed + "delay: 1h",
            "debounced",
            keyed + "debounce.quiet: 1m",
            "retrying",
            "retry.delays: [1h]");
    apply(
        sinks.entrySet().stream()
            .map(sink -> source(sink.getKey(), "type: none", sink.getValue()))
            .toArray(String[]::new));
    consumer.respondWith("retrying", 500);
    sinks.keySet().forEach(ReloadTest::send);
    send("delayed-keys");

    await()
        .untilAsserted(
            () ->
                assertThat(api.get("/api/v1/drain").body())
                    .contains(
                        "delay or debounce (default/debounced/out, default/delayed-keys/out, default/delayed/out)",
                        "replay SOURCE --kind stored --was waiting")
                    .containsPattern("a retry or a former delay \\([^)]*default/retrying/out"));

    consumer.respondWith("retrying", 204);
    sinks
        .keySet()
        .forEach(
            name ->
                outputOf("replay default/" + name + " --kind stored --was waiting", "management"));
    // A replay skips a hook whose key's earlier hook is still being sent, so it may take another.
    await().until(() -> sinkOf("delayed-keys").delivered() > 0);
    outputOf("replay default/delayed-keys --kind stored --was waiting", "management");
    // The sinks of other tests may still be waiting.
    String[] names =
        sinks.keySet().stream().map(name -> "/" + name + "/out").toArray(String[]::new);
    await().untilAsserted(() -> assertThat(api.get("/api/v1/drain").body()).doesNotContain(names));
  }

  @Test
  void aBlockedKeyNamesItsHookUntilThatIsGivenUp() throws IOException {
    apply(source("keyed", "type: none", "order-by: 'header:authorization', retry.delays: [1h]"));
    consumer.respondWith("keyed", 500);
    String head = send("keyed");
    await().until(() -> sinkOf("keyed").failed() > 0);
    consumer.respondWith("keyed", body -> body.equals("{}") ? 500 : 204);
    provider.call("POST", "/webhooks/keyed", "[]", "Authorization", "Bearer second").is(201);

    JsonNode problem = awaitProblem("keyed", "stalled");
    assertThat(problem.path("cause").asString()).contains(head, "HTTP 500");
    assertThat(problem.path("count").asLong()).isEqualTo(1);

    api.post("/api/v1/hooks/" + head + "/give-up", null);
    await().until(() -> !problemsOf("keyed").toString().contains("stalled"));
  }

  @Test
  void theLineThatASaveAdvisesAllowsItsSinkUntilItIsRemoved() throws IOException {
    String source = "/api/v1/tenants/default/sources/laptop";
    String url = consumer.url("laptop").replace("127.0.0.1", "localhost");
    ApiResponse saved =
        api.call(
            "POST",
            source,
            """
            {"type": "none", "sinks": [
              {"name": "app", "type": "http", "url": "%s", "retry": {"base": "1h", "max": "1h"}}]}\
            """
                .formatted(url));
    assertThat(saved.status()).as(saved.body()).isEqualTo(201);
    JsonNode egress = saved.json().path("egress");
    assertThat(egress.at("/refused/0/host").asString()).isEqualTo("localhost");
    assertThat(egress.path("instruction").asString()).contains("settings.yml");
    String waiting = send("laptop");
    awaitDelivery(waiting, "/tries/0/error", egress.at("/refused/0/advice").asString());

    String settings = Files.readString(directory.resolve("settings.yml"));
    write("settings.yml", settings + egress.path("lines").asString());
    awaitDelivery(waiting, "/state", "delivered");
    assertThat(api.call("GET", source + "/egress", "").json().path("refused")).isEmpty();

    // The connection of that delivery is still open.
    apply();
    awaitDelivery(send("laptop"), "/tries/0/error", "refused by the egress policy");
    String revision = '"' + saved.json().path("revision").asString() + '"';
    assertThat(
            api.call("DELETE", source + "?backlog=dead-letter", "", "If-Match", revision).status())
        .isEqualTo(204);
  }

  private static void awaitDelivery(String hook, String field, String text) {
    await()
        .untilAsserted(
            () ->
                assertThat(
                        api.call("GET", "/api/v1/hooks/" + hook, "")
                            .json()
                            .at("/deliveries/0" + field)
                            .asString(""))
                    .contains(text));
  }

  @Test
  void anEmptySecretFileShowsInHealthAndTheNodeStaysReady() throws IOException {
    write("token", "");
    assertThat(awaitState("failed").path("trouble").asString())
        .contains("shop.secrets[0]", "empty");
    assertThat(api.get("/readyz").status()).isEqualTo(200);
    assertThat(api.get("/actuator/health").status()).isEqualTo(200);
    assertThat(api.get("/actuator/prometheus").body()).contains("highwater_reload_state 2");
    send("shop");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      sources.x: {type: none, sinks: [{name: a, type: htp}]} | unknown type
      sorces.x.type: none | did you mean
      notifications.targets.x.url: ftp://127.0.0.1/hunter2 | targets.x.url
      notifications.targets.x.format: slack | targets.x.url is missing
      notifications.targets.x.format: teams | one of json, slack
      notifications.targets.x: {url: 'http://127.0.0.1', secrets: ['${UNSET}']} | UNSET is not set
      notifications.targets.x: {url: 'http://127.0.0.1', secret: hunter2} | did you mean
      notifications.targets.x: {url: 'http://127.0.0.1', events: [fire]} | breaker.opened
      """)
  void oneBadSettingLeavesEverythingAsItWas(String line, String problem) throws IOException {
    configure(source("good", "type: none", ""), line);
    ApiResponse response = reload();
    assertThat(response.status()).isEqualTo(422);
    assertThat(response.body()).contains("reload_failed", problem).doesNotContain("hunter2");
    assertThat(post("good").status()).isEqualTo(404);
  }

  @Test
  void noTypoShowsASecret(CapturedOutput log) throws IOException {
    String target = target("typos", "events: [reload]");
    apply(target);
    var typos = new SecretTypos(consumer.url("typos"));
    var shown = new StringBuilder();
    for (String line : typos.lines()) {
      configure(target, line);
      String response = reload().body();
      typos.assertNoneIn(line, response);
      shown.append(response).append(api.get("/actuator/health").body());
    }
    for (String document : typos.documents()) {
      ApiResponse response = api.post("/api/v1/tenants/default/sources/typos", document);
      assertThat(response.status()).as(document).isBetween(400, 422);
      typos.assertNoneIn(document, response.body());
    }
    consumer.deliveries().forEach(request -> shown.append(request.body()));
    typos.assertNoneIn("the log, health and notifications", shown + log.getAll());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      bearer-token:hunter2 | below highwater.sources.x.sinks[0] in line 3, column | a space is missing after the colon
      bearer-token: abc,hunter2 | below highwater.sources.x.sinks[0] in line 3 | contains a comma
      secrets: [{hunter2}] | sinks[0].secrets[0] in line 3 | starts with { needs quotes
      secrets: [{hunter2: x}] | settings.yml, line 3 | a secret is text
      headers: {Authorization:Bearer hunter2} | sinks[0].headers in line 3 | a space is missing
      headers: {'Authorization:Bearer hunter2': ''} | Authorization:(hidden) is not a header name | a space may be missing
      transform.headers.X-Key: Bearer hunter2 | transform.headers.X-Key is invalid | needs quotes
      bearer-token: *hunter2 | line 3 | quote a value that starts with *
      retry.attempts: 5 bearer-token:hunter2 | settings.yml, line 3 | a comma or line break
      bearer-tokn: hunter2 | bearer-tokn is not a setting | valid settings: basic, bearer-token
      """)
  void aTypoNextToASecretIsStillExplained(String setting, String place, String cause)
      throws IOException {
    configure(source("x", "type: none", setting));
    assertThat(reload().body()).contains(place, cause).doesNotContain("hunter2");
  }

  @Test
  void aSourceIsRemovedOnlyOnRequestAndKeepsItsBacklogInOrder() throws IOException {
    String source =
        source(
            "kept",
            "type: none",
            "order-by: source, retry: {base: 50ms, max: 50ms, attempts: endless}, breaker.failures: 0");
    consumer.respondWith("kept", 503);
    configure(source);
    await().until(() -> api.get("/api/v1/tenants/default/sources/kept").status() == 200);
    configure();
    awaitState("held");
    List<String> ids = List.of(send("kept"), send("kept"), send("kept"));

    assertThat(reload().json().at("/nodes/0/removed/0").asString()).isEqualTo("default/kept");
    assertThat(post("kept").status()).isEqualTo(404);
    await().until(() -> api.get("/api/v1/drain").json().path("kept").asInt() == 3);

    apply(source);
    consumer.respondWith("kept", 204);
    consumer.awaitDelivery(ids.getLast());
    assertThat(consumer.deliveries().stream().map(Received::hookId).filter(ids::contains))
        .containsExactlyElementsOf(ids);
  }

  @Test
  void noRequestIsRefusedOrLostWhileItsSourceChanges() throws IOException {
    apply(source("busy", "type: none", ""));
    var done = new AtomicBoolean();
    var sent =
        CompletableFuture.supplyAsync(
            () -> Stream.generate(() -> send("busy")).takeWhile(_ -> !done.get()).toList(),
            Thread::startVirtualThread);
    try {
      for (int i = 1; i <= 5; i++) {
        apply(source("busy", "type: none", "timeout: " + i + "m"));
      }
    } finally {
      done.set(true);
    }
    List<String> ids = sent.join();
    await()
        .untilAsserted(
            () -> assertThat(consumer.deliveries()).map(Received::hookId).containsAll(ids));
    await().until(() -> sinkOf("busy").pending() == 0);
  }

  @Test
  void storedSourcesKeepTheirNameAndEgressPolicyAndGetTheTenantsNewLimit() throws IOException {

    assertThat(
            api.call("POST", "/api/v1/tenants/default/sources/stored", document("stored")).status())
        .isEqualTo(201);
    configure(source("stored", "type: none", ""));
    assertThat(reload().body()).contains("already created through the API");

    apply("tenants.default.rate-limit.hooks-per-second: 7");
    assertThat(find("stored").rateLimits().hooksPerSecond()).isEqualTo(7);
    String id = send("stored");
    await().until(() -> sinkOf("stored").isFailing());
    assertThat(consumer.attemptsOf(id)).isEmpty();
  }

  @Test
  void aSourceMovesFromTheApiToAFile() throws IOException {
    String path = "/api/v1/tenants/default/sources/moved";
    api.call("POST", path, document("moved"));
    String revision = "\"" + api.get(path).json().path("revision").asLong() + "\"";
    assertThat(api.call("DELETE", path, "", "If-Match", revision).status()).isEqualTo(204);

    apply(source("moved", "type: none", ""));
    consumer.awaitDelivery(send("moved"));
    assertThat(context.getBean(RemovedSinkCache.class).contains(SourceRef.of("moved"), "out"))
        .as("marked as removed, which would fail a start with a backlog")
        .isFalse();
  }

  private static String document(String name) {
    return """
    {"type":"none","sinks":[{"name":"out","type":"http","url":"%s"}]}"""
        .formatted(consumer.url(name));
  }

  private static Source find(String name) {
    return Objects.requireNonNull(context.getBean(SourceDirectory.class).find(SourceRef.of(name)));
  }

  @Test
  void anOpenBreakerAndAUsedLimitSurviveAReloadAndTheBreakerIsAnnounced() throws Exception {
    String flaky =
        source(
            "flaky",
            "type: none, rate-limit: {bytes-per-second: 1KB, burst: 1h}",
            "breaker: {failures: 1, wait: 1h}");
    consumer.respondWith("flaky", 503);
    apply(flaky);
    String body = "x".repeat(3_000_000);
    provider.call("POST", "/webhooks/flaky", body);
    await().until(() -> sinkOf("flaky").breaker().state() == BreakerStatus.State.OPEN);
    Source before = find("flaky");

    apply(
        flaky,
        source("other", "type: none", ""),
        target("ops", "secrets: [key], events: [breaker]"),
        target("chat", "format: slack, events: breaker.closed"));
    assertThat(find("flaky")).isSameAs(before);
    assertThat(provider.call("POST", "/webhooks/flaky", body).status()).isEqualTo(429);
    Received opened = awaitNotification("ops", "default/flaky/out opened");
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec("key".getBytes(UTF_8), "HmacSHA256"));
    String signed =
        opened.hookId() + "." + opened.headers().get("webhook-timestamp") + "." + opened.body();
    assertThat(opened.headers())
        .containsEntry("content-type", "application/json")
        .containsEntry(
            "webhook-signature",
            "v1," + Base64.getEncoder().encodeToString(mac.doFinal(signed.getBytes(UTF_8))));

    consumer.respondWith("flaky", 204);
    api.call("POST", "/api/v1/sinks/default/flaky/out/try", "");
    assertThat(awaitNotification("chat", "flaky").body()).contains("plain_text", "no longer open");
    assertThat(api.get("/api/v1/notifications").body())
        .contains("breaker.closed")
        .doesNotContain(consumer.url("ops"));
  }

  @Test
  void theConsoleConfirmsARemovalAndSendsATest() throws IOException {
    assertThat(api.call("POST", "/api/v1/notifications/test", "").status()).isEqualTo(409);
    consumer.respondWith("pager", 404);
    String targets = target("team", "format: slack") + "\n" + target("pager", "");
    apply(targets, source("old", "type: none", ""));
    configure(targets);
    try (var browser =
        ConsoleBrowser.open("http://127.0.0.1:" + port("management") + "/console/")) {
      browser.go("", "Changed settings wait for a reload");
      browser.go("sources/default/old", "old");
      browser.awaitText("only its type and sinks are shown here");
      browser.go("settings", "Notifications");
      browser.press("Send a test");
      browser.awaitText("pager did not get the test");
      awaitNotification("team", "This is a test");
      browser.screenshot("settings");
      assertThat(browser.accessibilityViolations()).isEmpty();
      browser.emulate("light", 390);
      browser.screenshot("settings-narrow");
      await().until(() -> browser.count("td.all[data-label=Message]") > 0);
      assertThat(browser.isTooWide()).isFalse();

      browser.focus("Reload now");
      browser.enter();
      browser.awaitText("This removes or shortens highwater.sources.old.");
      browser.press("Reload");
      browser.awaitText("Settings reloaded.");
      browser.awaitText("Removed default/old.");
    }
  }
}
