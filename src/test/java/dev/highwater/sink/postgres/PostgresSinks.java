package dev.highwater.sink.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.cluster.TestDatabase;
import dev.highwater.cluster.TestPostgres;
import dev.highwater.hook.SourceRef;
import dev.highwater.sink.CommonSinkSettings;
import dev.highwater.sink.DeliveryAttempt;
import dev.highwater.sink.EventReader;
import dev.highwater.sink.ProviderSignature;
import dev.highwater.sink.Sink;
import dev.highwater.sink.SinkFactory;
import dev.highwater.sink.SinkFactoryInput;
import dev.highwater.sink.TestAttempts;
import dev.highwater.sink.TestTls;
import dev.highwater.sink.egress.EgressPolicy;
import java.util.HashMap;
import java.util.Map;

/** Builds sinks and attempts. Each sink has a factory of its own, as if on another node. */
final class PostgresSinks {
  private PostgresSinks() {}

  static SinkFactory factory() {
    return new PostgresSinkFactory(_ -> EgressPolicy.ANY, TestTls.BUNDLES);
  }

  /** The superuser's settings, with further pairs of key and value. */
  static Map<String, String> settings(TestDatabase database, String table, String... more) {
    Map<String, String> settings = new HashMap<>();
    settings.put("url", database.url());
    settings.put("username", TestPostgres.USER);
    settings.put("password", TestPostgres.PASSWORD);
    settings.put("table", table);
    for (int i = 0; i < more.length; i += 2) {
      settings.put(more[i], more[i + 1]);
    }
    return settings;
  }

  static Sink sink(Map<String, String> settings) {
    return sink("main", settings, EventReader.NONE);
  }

  static Sink sink(String name, Map<String, String> settings, EventReader events) {
    return factory()
        .create(
            new SinkFactoryInput(
                new SourceRef("acme", "stripe"),
                "none",
                name,
                CommonSinkSettings.DEFAULT,
                settings,
                _ -> null,
                ProviderSignature.NONE,
                events,
                SinkFactoryInput.REFUSE,
                null));
  }

  static DeliveryAttempt attempt(int seq, String body) {
    return TestAttempts.of(seq, body.getBytes(UTF_8));
  }
}
