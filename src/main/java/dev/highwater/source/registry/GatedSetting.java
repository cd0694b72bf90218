package dev.highwater.source.registry;

import static dev.highwater.config.FeatureLevel.SAFE_DEFAULTS;

import dev.highwater.config.DeclaredSettings;
import dev.highwater.config.FeatureLevel;
import dev.highwater.config.SettingDescription;
import dev.highwater.sink.CommonSinkSettings;
import dev.highwater.sink.SinkTypes;
import dev.highwater.source.SinkDefinition;
import dev.highwater.source.config.SourceProperties;
import dev.highwater.source.registry.document.DocumentSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A setting, value or type that the previous release does not know. It would refuse a stored source
 * that has it, and answer its hooks with 503.
 *
 * @param description a noun phrase for messages, such as "the type asana"
 */
public record GatedSetting(
    String description, FeatureLevel level, Predicate<DocumentSettings> isUsed) {

  private static final List<GatedSetting> ALL =
      Stream.of(
              declaredIn("", DeclaredSettings.describe(SourceProperties.class)),
              declaredIn("sinks.", DeclaredSettings.describe(SinkDefinition.Identity.class)),
              declaredIn("sinks.", DeclaredSettings.describe(CommonSinkSettings.class)),
              SinkTypes.ALL.stream().flatMap(type -> declaredIn("sinks.", type.fields())),
              Stream.of(
                  type("asana", SAFE_DEFAULTS),
                  type("notion", SAFE_DEFAULTS),
                  new GatedSetting(
                      "renew-signature on a pull sink", SAFE_DEFAULTS, GatedSetting::renewsPulled),
                  new GatedSetting(
                      "GET beside an http sink without forward",
                      SAFE_DEFAULTS,
                      GatedSetting::forwardsGetByDefault)))
          .flatMap(Function.identity())
          .toList();

  private static boolean renewsPulled(DocumentSettings settings) {
    return settings.sinksOfType("pull").anyMatch(sink -> sink.has("sinks.renew-signature"));
  }

  private static boolean forwardsGetByDefault(DocumentSettings settings) {
    return settings.has("methods", "GET")
        && settings
            .sinksOfType("http")
            .anyMatch(sink -> !sink.has("sinks.forward") && !sink.has("sinks.transform"));
  }

  private static GatedSetting type(String name, FeatureLevel level) {
    return new GatedSetting("the type " + name, level, settings -> settings.has("type", name));
  }

  /** The settings, at any depth, that are declared with {@code since}. */
  static Stream<GatedSetting> declaredIn(String prefix, List<SettingDescription> declared) {
    List<GatedSetting> gated = new ArrayList<>();
    for (SettingDescription setting : declared) {
      String path = prefix + setting.name();
      if (setting.since() != FeatureLevel.INITIAL) {
        gated.add(new GatedSetting("the setting " + path, setting.since(), all -> all.has(path)));
      }
      declaredIn(path + ".", setting.fields()).forEach(gated::add);
    }
    return gated.stream();
  }

  /**
   * Returns what needs the highest level in a document, or null if every member can load it. The
   * document need not be valid on this node.
   */
  public static @Nullable GatedSetting newestIn(byte[] document) {
    return usedIn(document).max(Comparator.comparing(GatedSetting::level)).orElse(null);
  }

  static Stream<GatedSetting> usedIn(byte[] document) {
    var settings = DocumentSettings.of(document);
    return ALL.stream().filter(gated -> gated.isUsed().test(settings));
  }
}
