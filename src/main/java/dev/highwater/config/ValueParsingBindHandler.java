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
import org.springframework.core.env.MapPropertySource;

/**
 * Makes Spring Boot's binder read text by {@link PlaceholderExpander} and other values by {@link
 * SettingValueParser}. A handler is the only extension point that the binder of configuration beans
 * offers for both. It must enclose the handlers that check values, so that they see the corrected
 * one.
 */
public final class ValueParsingBindHandler extends AbstractBindHandler {
  private final @Nullable PlaceholderExpander placeholders;

  /**
   * @param placeholders null if the values are final, as in a document of the API
   */
  public ValueParsingBindHandler(BindHandler parent, @Nullable PlaceholderExpander placeholders) {
    super(parent);
    this.placeholders = placeholders;
  }

  @Override
  public @Nullable Object onSuccess(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
    ConfigurationProperty property = property(name, context);
    Object value = result;
    String own = property != null && result instanceof String ? ownMapValue(name, property) : null;
    if (own != null) {
      value =
          placeholders == null ? own : String.valueOf(placeholders.resolve(name.toString(), own));
    } else if (property != null
        && property.getValue() instanceof String raw
        && (raw.contains("${") || (placeholders != null && raw.matches("(?s).*[\\r\\n]")))) {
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
    Object value = property == null ? null : read(property, target.getBoxedType().toClass());
    return value == null
        ? super.onFailure(name, target, context, error)
        : super.onSuccess(name, target, context, value);
  }

  private static @Nullable ConfigurationProperty property(
      ConfigurationPropertyName name, BindContext context) {
    ConfigurationProperty property = context.getConfigurationProperty();
    return property != null && property.getName().equals(name) ? property : null;
  }

  /**
   * The binder ignores dashes, so it gives the headers x-api-key and x-apikey the same value.
   * Returns the value under this exact spelling if the binder chose another, otherwise null.
   */
  private static @Nullable String ownMapValue(
      ConfigurationPropertyName name, ConfigurationProperty property) {
    var source = property.getSource();
    if (source == null || !(source.getUnderlyingSource() instanceof MapPropertySource map)) {
      return null;
    }
    var spelling = new StringBuilder();
    for (int i = 0; i < name.getNumberOfElements(); i++) {
      String element = name.getElement(i, ConfigurationPropertyName.Form.ORIGINAL);
      spelling.append(
          name.isNumericIndex(i) ? "[" + element + "]" : i == 0 ? element : "." + element);
    }
    String key = spelling.toString();
    Object own = MapKeyEscaper.isEntry(key) ? map.getSource().get(key) : null;
    return own == null || own.toString().equals(property.getValue().toString())
        ? null
        : own.toString();
  }

  private String text(ConfigurationProperty property) {
    return String.valueOf(
        placeholders == null ? property.getValue() : placeholders.resolve(property));
  }

  private @Nullable Object read(ConfigurationProperty property, Class<?> type) {
    var parser = SettingValueParser.parser(type);
    return parser == null ? null : parser.apply(text(property));
  }
}
