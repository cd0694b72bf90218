package dev.highwater.source.config;

import dev.highwater.config.DeclaredSettings;
import dev.highwater.config.ExactBinder;
import dev.highwater.config.InvalidSettingException.UnknownKeyException;
import dev.highwater.config.SecretResolver;
import dev.highwater.config.Setting;
import dev.highwater.config.SettingDescription;
import dev.highwater.config.SettingFlaws;
import dev.highwater.config.SettingValueParser;
import dev.highwater.hook.SourceRef;
import dev.highwater.sink.CommonSinkSettings;
import dev.highwater.sink.SinkTypes;
import dev.highwater.source.SinkDefinition;
import dev.highwater.source.SourceConfigurationException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates a source's {@code sinks} list and resolves its secrets. Type-specific keys pass
 * through.
 */
final class SinkDefinitionParser {
  private static final int MAX_SINKS = 64;
  private static final String NO_FILE =
      "starts with file:, but no file is read here; give the value itself";

  /** The entries of a lenient map that are treated like any other secret. The rest are text. */
  private static final Pattern CREDENTIAL =
      Pattern.compile("(?i)[.\\[][\\w-]*(secret|password|token)]?$");

  private final boolean allowLogOnly;
  private final SecretReader secrets;

  SinkDefinitionParser(boolean allowLogOnly, SecretReader secrets) {
    this.allowLogOnly = allowLogOnly;
    this.secrets = secrets;
  }

  /**
   * Parses the list configured at {@code key}.
   *
   * @throws SourceConfigurationException at the first error
   */
  List<SinkDefinition> of(String key, List<Map<String, String>> configured) {
    if (configured.isEmpty() || configured.size() > MAX_SINKS) {
      throw new SourceConfigurationException(
          key, "a source needs 1 to " + MAX_SINKS + " sinks, not " + configured.size());
    }
    List<SinkDefinition> sinks = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (int i = 0; i < configured.size(); i++) {
      String sinkKey = key + "[" + i + "]";
      SinkDefinition sink = sink(sinkKey, configured.get(i));
      if (!names.add(sink.name())) {
        throw new SourceConfigurationException(
            sinkKey + ".name", "is the name of another sink here");
      }
      sinks.add(sink);
    }
    if (!allowLogOnly && sinks.stream().allMatch(sink -> sink.type().equals("log"))) {
      throw new SourceConfigurationException(
          key,
          "has only log sinks, and a log sink delivers nowhere; add a sink of another type"
              + (secrets.isForConfiguration()
                  ? ", or start with the profile demo to try things out"
                  : ", such as http"));
    }
    return List.copyOf(sinks);
  }

  private SinkDefinition sink(String key, Map<String, String> configured) {
    Map<String, String> settings = new TreeMap<>(configured);
    try {
      var identity = ExactBinder.take(SinkDefinition.Identity.class, settings);
      String name = name(key + ".name", identity.name());
      String type = name(key + ".type", SettingValueParser.keyword(identity.type()));
      settings.replaceAll(
          (setting, value) -> {
            SettingDescription declared = describe(type, setting);
            if (isReadAsSecret(declared, setting, value)) {
              return secrets.read(key + "." + setting, value);
            }
            // A stored sink sends the text itself.
            if (declared != null
                && declared.lenient()
                && SecretResolver.namesFile(value)
                && !SettingFlaws.tolerates(key + "." + setting, NO_FILE)) {
              throw new SourceConfigurationException(key + "." + setting, NO_FILE);
            }
            return value;
          });
      return SinkDefinition.of(name, type, settings);
    } catch (IllegalArgumentException e) {
      String message = String.valueOf(e.getMessage());
      int end = message.indexOf(' ');
      // The cause of any other error may quote a secret.
      throw new SourceConfigurationException(
          key + "." + message.substring(0, end),
          message.substring(end + 1),
          e instanceof UnknownKeyException ? e : null);
    }
  }

  private static @Nullable SettingDescription describe(String type, String key) {
    SettingDescription own = SinkTypes.setting(type, key);
    return own != null
        ? own
        : SettingDescription.find(DeclaredSettings.describe(CommonSinkSettings.class), key);
  }

  private boolean isReadAsSecret(@Nullable SettingDescription setting, String key, String value) {
    if (setting != null && key.equals("basic.username")) {
      // It may be an API key. No user name has a colon, so none is mistaken for a file.
      return SecretResolver.namesFile(value);
    }
    if (setting == null
        || setting.kind() != Setting.Kind.SECRET
        || isEmptyBasicPassword(key, value)) {
      return false;
    }
    if (setting.lenient()) {
      return setting.map()
          ? CREDENTIAL.matcher(key).find()
          : secrets.isForConfiguration() && SecretResolver.namesFile(value);
    }
    // An empty list or map is flattened to an empty text.
    boolean whole = (setting.list() || setting.map()) && key.endsWith(setting.name());
    return !(whole && value.isEmpty());
  }

  /** An API key as the user name needs no password, as far as {@link EmptyPasswordCheck} allows. */
  private static boolean isEmptyBasicPassword(String key, String value) {
    return value.isEmpty() && key.equals("basic.password");
  }

  private static String name(String key, String text) {
    if (!SourceRef.isName(text)) {
      throw new SourceConfigurationException(key, "is wrong: " + SourceRef.NAME_RULE);
    }
    return text;
  }
}
