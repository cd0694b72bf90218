package dev.highwater.config;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Makes Spring Boot's binder read text by {@link PlaceholderExpander} and other values by {@link
 * SettingValueParser}. A handler is the only extension point that the binder of configuration beans
 * offers for both. It must enclose the handlers that check values, so that they see the corrected
 * one.
 */
public final class ValueParsingBindHandler extends AbstractBindHandler {
  private final PlaceholderExpander placeholders;

  public ValueParsingBindHandler(BindHandler parent, PlaceholderExpander placeholders) {
    super(parent);
    this.placeholders = placeholders;
  }

  @Override
  public @Nullable Object onSuccess(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
    ConfigurationProperty property = property(name, context);
    Object value = result;
    if (property != null
        && property.getValue() instanceof String raw
        && (raw.contains("${") || raw.matches("(?s).*[\\r\\n]"))) {
      if (result instanceof String) {
        value = text(property);
      } else if (result instanceof List<?> list
          && !list.isEmpty()
          && list.getFirst() instanceof String) {
        value =
            Stream.of(text(property).split(",", -1))
                .map(String::trim)
                .collect(Collectors.toCollection(ArrayList::new));
      }
    }
    return super.onSuccess(name, target, context, value);
  }

  @Override
  public @Nullable Object onFailure(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error)
      throws Exception {
    ConfigurationProperty property = property(name, context);
    Class<?> type = target.getBoxedType().toClass();
    Object value =
        property == null || !SettingValueParser.parses(type)
            ? null
            : SettingValueParser.parse(type, text(property));
    return value == null
        ? super.onFailure(name, target, context, error)
        : super.onSuccess(name, target, context, value);
  }

  private static @Nullable ConfigurationProperty property(
      ConfigurationPropertyName name, BindContext context) {
    ConfigurationProperty property = context.getConfigurationProperty();
    return property != null && property.getName().equals(name) ? property : null;
  }

  private String text(ConfigurationProperty property) {
    return String.valueOf(placeholders.resolve(property));
  }
}
