package dev.highwater.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.unit.DataSize;

@Tag("fast")
class ValueParsingBindHandlerTest {
  record Everything(
      @Nullable String text,
      @Nullable Duration maxWait,
      @DefaultValue("8MB") DataSize maxBody,
      @DefaultValue("3") int max,
      @Nullable Integer min,
      boolean on,
      @Nullable Boolean maybe,
      @DefaultValue List<String> secrets,
      @Nullable Set<Integer> statuses,
      @Nullable Map<String, String> headers,
      @Nullable List<Map<String, String>> sinks,
      @Nullable Inner inner,
      @Nullable List<Inner> inners,
      @Name("not-in") @Nullable List<String> others) {}

  record Inner(@DefaultValue("usual") String first, @Nullable Duration second) {}

  @Test
  void bindsEveryComponentType() {
    Map<String, Object> settings = new LinkedHashMap<>();
    settings.put("text", "a text, with ${nothing}");
    settings.put("max-wait", "5s");
    settings.put("max-body", "1MB");
    settings.put("max", 7);
    settings.put("min", "-2");
    settings.put("on", true);
    settings.put("maybe", "false");
    settings.put("secrets[0]", "a");
    settings.put("secrets[1]", "b,c");
    settings.put("statuses[0]", "404");
    settings.put("statuses[1]", "404");
    settings.put("headers.x-one", "1");
    settings.put("headers.a.b", "2");
    settings.put("sinks[0].url", "http://localhost/");
    settings.put("sinks[0].secrets[0]", "s");
    settings.put("sinks[1].type", "log");
    settings.put("inner.second", "1h");
    settings.put("inners[0].first", "");
    settings.put("not-in[0]", "x");

    assertThat(bound(settings))
        .isEqualTo(
            new Everything(
                "a text, with ${nothing}",
                Duration.ofSeconds(5),
                DataSize.ofMegabytes(1),
                7,
                -2,
                true,
                false,
                List.of("a", "b,c"),
                Set.of(404),
                Map.of("x-one", "1", "a.b", "2"),
                List.of(
                    Map.of("url", "http://localhost/", "secrets.0", "s"), Map.of("type", "log")),
                new Inner("usual", Duration.ofHours(1)),
                List.of(new Inner("", null)),
                List.of("x")));
  }

  @Test
  void absentSettingsGetTheirDefaults() {
    assertThat(bound(Map.of()))
        .isEqualTo(bound(Map.of("max-body", "8MB", "max", "3", "on", "false")));
  }

  @ParameterizedTest
  @CsvSource({
    "max, 010, 10",
    "max, ' 5', 5",
    "max, 0x10, 16",
    "on, yes, true",
    "on, TRUE, true",
    "max-wait, 5 s, 5s"
  })
  void acceptsOtherSpellings(String key, String spelling, String canonical) {
    assertThat(bound(Map.of(key, spelling))).isEqualTo(bound(Map.of(key, canonical)));
  }

  private static Everything bound(Map<String, ?> settings) {
    Map<String, Object> rooted = new HashMap<>();
    new TreeMap<>(settings).forEach((key, value) -> rooted.put("root." + key, value));
    try {
      return new Binder(new MapConfigurationPropertySource(rooted))
          .bindOrCreate(
              "root",
              Bindable.of(Everything.class),
              new ValueParsingBindHandler(
                  new NoUnboundElementsBindHandler(BindHandler.DEFAULT),
                  new PlaceholderExpander(new StandardEnvironment())));
    } catch (BindException e) {
      throw new AssertionError("the binder refuses " + settings, e);
    }
  }
}
