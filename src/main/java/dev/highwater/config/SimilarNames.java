package dev.highwater.config;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Keeps entries of a map apart whose names differ only in dashes, such as {@code org-1-23} and
 * {@code org-12-3}. The binder takes those for one name, and would mix their secrets and sinks.
 */
public final class SimilarNames {
  private SimilarNames() {}

  /**
   * Whether the property makes its entry one of its own. A spelling with none of the {@code
   * settings} only overrides those of another, and so does a variable, which can have no dashes.
   */
  public static boolean defines(
      ConfigurationPropertySource source, ConfigurationPropertyName name, Set<String> settings) {
    return settings.contains(name.getLastElement(Form.UNIFORM)) && keepsDashes(source);
  }

  /** False for environment variables. */
  public static boolean keepsDashes(ConfigurationPropertySource source) {
    return source.getUnderlyingSource() instanceof EnumerablePropertySource<?> listed
        && !(listed instanceof SystemEnvironmentPropertySource);
  }

  /** The properties of an entry, without those that are written under the {@code others} keys. */
  public static ConfigurationPropertySource without(
      ConfigurationPropertySource source, ConfigurationPropertyName entry, Set<String> others) {
    if (!keepsDashes(source)) {
      return source;
    }
    var listed = (EnumerablePropertySource<?>) Objects.requireNonNull(source.getUnderlyingSource());
    Map<String, Object> kept = new LinkedHashMap<>();
    for (String written : listed.getPropertyNames()) {
      var name = ConfigurationPropertyName.adapt(written, '.');
      if ((entry.equals(name) || entry.isAncestorOf(name))
          && !others.contains(name.getElement(entry.getNumberOfElements() - 1, Form.ORIGINAL))) {
        // The map's own value has the origin that errors name.
        kept.put(
            written,
            listed instanceof MapPropertySource map
                ? map.getSource().get(written)
                : listed.getProperty(written));
      }
    }
    return Objects.requireNonNull(
        ConfigurationPropertySource.from(
            new OriginTrackedMapPropertySource(listed.getName(), kept)));
  }
}
