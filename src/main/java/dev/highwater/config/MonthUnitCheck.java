package dev.highwater.config;

import java.time.Duration;
import java.util.Collection;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Refuses a duration such as {@code 1M}, which is a month to many and a minute to the binder. */
public final class MonthUnitCheck extends AbstractBindHandler {
  private static final String PROBLEM = "is ambiguous: " + SettingValueParser.MINUTES_OR_MONTHS;

  private final PlaceholdersResolver placeholders;

  public MonthUnitCheck(BindHandler parent, PlaceholdersResolver placeholders) {
    super(parent);
    this.placeholders = placeholders;
  }

  /**
   * Checks the text of one duration, or of several with commas. A stored source keeps its minutes.
   *
   * @throws InvalidSettingException if one is ambiguous
   */
  public static void check(String key, String text) {
    if (Stream.of(text.split(",")).anyMatch(SettingValueParser::isMinutesOrMonths)
        && !SettingFlaws.tolerates(key, PROBLEM)) {
      throw new InvalidSettingException(key, PROBLEM);
    }
  }

  @Override
  public @Nullable Object onSuccess(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
    ConfigurationProperty property = context.getConfigurationProperty();
    boolean isTime =
        result instanceof Duration
            || (result instanceof Collection<?> list
                && list.stream().anyMatch(Duration.class::isInstance));
    if (isTime && property != null && property.getName().equals(name)) {
      check(name.toString(), String.valueOf(placeholders.resolvePlaceholders(property.getValue())));
    }
    return super.onSuccess(name, target, context, result);
  }
}
