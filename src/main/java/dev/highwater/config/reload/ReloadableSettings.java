package dev.highwater.config.reload;

import dev.highwater.config.PlaceholderExpander;
import dev.highwater.config.UnlistedSourcesPropertySource;
import dev.highwater.config.WatchedFiles;
import java.util.HashSet;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.env.ConfigTreePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * The reloadable settings of an environment. A truncated file is often still valid, so these are
 * compared to find what a change takes away.
 */
final class ReloadableSettings {
  private static final Pattern RELOADABLE =
      Pattern.compile(
          "highwater\\.(sources|tenants|destinations|notifications"
              + "|egress\\.(stored|configured)[-_]?sources\\.(allow|deny|others))([.\\[].*)?");
  private static final Pattern SINK = Pattern.compile("(.*?\\.sinks)\\[\\d+]");
  private static final Pattern OLDER_SECRET = Pattern.compile("(.*\\.secrets\\[)[1-9]]");
  private static final Pattern SEPARATOR = Pattern.compile("[.\\[]");
  private static final Pattern COLLECTION =
      Pattern.compile("highwater(\\.tenants\\.[^.]+)?(\\.sources|\\.tenants|\\.destinations)?");

  /** Non-empty values. Sinks go by name, so that reordering them removes nothing. */
  private final NavigableMap<String, String> values = new TreeMap<>();

  private final Set<String> lastInFile = new HashSet<>();

  /** Values that may be the whole content of a file in a config tree. */
  private final Set<String> indirect = new HashSet<>();

  ReloadableSettings(ConfigurableEnvironment environment) {
    var placeholders = new PlaceholderExpander(environment);
    for (PropertySource<?> source : environment.getPropertySources()) {
      PropertySource<?> whole =
          source instanceof UnlistedSourcesPropertySource file ? file.getSource() : source;
      if (EnvironmentLoader.isFile(whole) && whole instanceof EnumerablePropertySource<?> file) {
        add(file, placeholders);
      }
    }
  }

  static boolean isReloadable(String name) {
    return RELOADABLE.matcher(name.toLowerCase(Locale.ROOT)).matches();
  }

  private void add(EnumerablePropertySource<?> file, PlaceholderExpander placeholders) {
    String[] names = file.getPropertyNames();
    for (int i = 0; i < names.length; i++) {
      if (!isReloadable(names[i])) {
        continue;
      }
      Object written = file.getProperty(names[i]);
      String value = Objects.toString(placeholders.resolvePlaceholders(written), "");
      String name = withSinkName(names[i], file);
      if (!value.isEmpty()) {
        values.putIfAbsent(name, value);
      }
      if (i == names.length - 1) {
        lastInFile.add(name);
      }
      if (file instanceof ConfigTreePropertySource || !value.equals(String.valueOf(written))) {
        indirect.add(name);
      }
    }
  }

  private static String withSinkName(String name, PropertySource<?> file) {
    Matcher sink = SINK.matcher(name);
    Object sinkName = sink.lookingAt() ? file.getProperty(sink.group() + ".name") : null;
    return sinkName == null
        ? name
        : sink.group(1) + "[" + sinkName + "]" + name.substring(sink.end());
  }

  /** Names what is missing or cut short here. A missing section is named once. */
  Set<String> lostSince(ReloadableSettings before) {
    Set<String> lost = new TreeSet<>();
    before.values.forEach(
        (name, former) -> {
          String value = values.get(name);
          if (value == null) {
            if (!contains(name) && !isRetiredSecret(name)) {
              lost.add(outermostMissing(name));
            }
          } else if (WatchedFiles.isShortened(former, value)
              && (lastInFile.contains(name) || indirect.contains(name))) {
            lost.add(name);
          }
        });
    return lost;
  }

  /** Dropping an old secret ends a rotation and must not wait, unless the file stops there. */
  private boolean isRetiredSecret(String name) {
    Matcher secret = OLDER_SECRET.matcher(name);
    return secret.matches()
        && lastInFile.stream().noneMatch(last -> last.startsWith(secret.group(1)));
  }

  private String outermostMissing(String name) {
    return SEPARATOR
        .matcher(name)
        .results()
        .map(separator -> name.substring(0, separator.start()))
        .filter(section -> !COLLECTION.matcher(section).matches() && !contains(section))
        .findFirst()
        .orElse(name);
  }

  private boolean contains(String section) {
    return values.containsKey(section) || hasPrefix(section + ".") || hasPrefix(section + "[");
  }

  private boolean hasPrefix(String prefix) {
    String next = values.ceilingKey(prefix);
    return next != null && next.startsWith(prefix);
  }
}
