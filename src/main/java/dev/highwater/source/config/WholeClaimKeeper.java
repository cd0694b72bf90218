package dev.highwater.source.config;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;

/**
 * Adds the whole text to an issuer or audience that the binder has split at commas, such as {@code
 * Acme, Inc.} The pieces stay, because release 1.0.0 read such a text as a list.
 */
final class WholeClaimKeeper extends AbstractBindHandler {
  private static final Set<String> NAMES = Set.of("issuer", "audience");

  private final PlaceholdersResolver placeholders;

  WholeClaimKeeper(BindHandler parent, PlaceholdersResolver placeholders) {
    super(parent);
    this.placeholders = placeholders;
  }

  @Override
  public @Nullable Object onSuccess(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
    ConfigurationProperty property = context.getConfigurationProperty();
    Object value = result;
    if (result instanceof List<?> pieces
        && pieces.size() > 1
        && property != null
        && property.getName().equals(name)
        && NAMES.contains(name.getLastElement(Form.UNIFORM))
        && placeholders.resolvePlaceholders(property.getValue()) instanceof String whole) {
      value = Stream.concat(pieces.stream(), Stream.of(whole.strip())).toList();
    }
    return super.onSuccess(name, target, context, value);
  }
}
