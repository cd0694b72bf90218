package dev.highwater.boot;

import dev.highwater.config.PlaceholderExpander;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Expands the node's name once, because {@code ${random.uuid}} gives another value at each lookup.
 * The property source lists no names, so a reload still compares the setting as it is written.
 */
final class FixedNodeName implements ApplicationContextInitializer<ConfigurableApplicationContext> {
  static final String KEY = "highwater.cluster.node";

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    ConfigurableEnvironment environment = context.getEnvironment();
    Object name = new PlaceholderExpander(environment).resolvePlaceholders("${" + KEY + "}");
    // Otherwise it is not set, or binding will report what is wrong with it.
    if (name instanceof String text && !text.contains("${")) {
      environment
          .getPropertySources()
          .addFirst(
              new PropertySource<>("nodeName", text) {
                @Override
                public @Nullable Object getProperty(String key) {
                  return key.equals(KEY) ? text : null;
                }
              });
    }
  }
}
