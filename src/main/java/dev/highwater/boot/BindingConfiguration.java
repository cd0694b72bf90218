package dev.highwater.boot;

import dev.highwater.boot.check.KnownSettings;
import dev.highwater.config.DurationUnitCheck;
import dev.highwater.config.MonthUnitCheck;
import dev.highwater.config.PlaceholderExpander;
import dev.highwater.config.SimilarEntriesBindHandler;
import dev.highwater.config.ValueParsingBindHandler;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Applies our rules for values to all configuration beans. Our own durations need a unit. */
@Configuration(proxyBeanMethods = false)
public class BindingConfiguration {
  private static final ConfigurationPropertyName ROOT =
      ConfigurationPropertyName.of(KnownSettings.ROOT);

  private static final Map<ConfigurationPropertyName, Set<String>> DEFINING_SETTINGS =
      Map.of(
          ROOT.append("access.tokens"),
          Set.of("role", "hash", "file"),
          ROOT.append("notifications.targets"),
          Set.of("url"));

  @Bean
  static ConfigurationPropertiesBindHandlerAdvisor bindHandlerAdvisor(Environment environment) {
    return others -> bindHandler(environment, others);
  }

  public static BindHandler bindHandler(Environment environment, BindHandler others) {
    var placeholders = new PlaceholderExpander(environment);
    return new SimilarEntriesBindHandler(
        new ValueParsingBindHandler(
            new MonthUnitCheck(
                new HighwaterOnlyHandler(new DurationUnitCheck(others, placeholders), others),
                placeholders),
            placeholders),
        placeholders,
        DEFINING_SETTINGS);
  }

  /** Exempts Spring Boot's settings, such as {@code server.tomcat.connection-timeout}. */
  private static final class HighwaterOnlyHandler extends AbstractBindHandler {
    private final BindHandler others;

    HighwaterOnlyHandler(BindHandler ours, BindHandler others) {
      super(ours);
      this.others = others;
    }

    @Override
    public @Nullable Object onSuccess(
        ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
      return ROOT.isAncestorOf(name)
          ? super.onSuccess(name, target, context, result)
          : others.onSuccess(name, target, context, result);
    }
  }
}
