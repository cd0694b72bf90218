package dev.highwater.source.config;

import dev.highwater.config.SettingOrigin;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;

/**
 * Warns of a list that is written as one text and so protects less than it seems to, as when its
 * variable is empty. Release 1.0.0 started with these, so they are not refused.
 *
 * @param source one source's settings as written
 */
record WeakenedSettingWarnings(PropertySlice.Entry source, PlaceholdersResolver placeholders) {
  private static final Logger log = LoggerFactory.getLogger(WeakenedSettingWarnings.class);

  void log(SourceProperties bound) {
    warnIfEmpty(source.find("allow-from"), "every address is allowed");
    warnIfEmpty(source.find("jwt.email"), "a token may have any email");
    List<Map<String, String>> sinks = bound.sinks();
    for (int i = 0; sinks != null && i < sinks.size(); i++) {
      ConfigurationProperty secrets = source.find("sinks[" + i + "].secrets");
      warnIfEmpty(secrets, "deliveries are not signed");
      if (secrets != null && textOf(secrets).contains(",")) {
        log.warn(
            "{} has a comma, so each piece is a secret of its own. Write a list instead",
            secrets.getName());
      }
    }
  }

  private void warnIfEmpty(@Nullable ConfigurationProperty written, String effect) {
    if (written != null && !SettingOrigin.isWrittenAsEmpty(written) && textOf(written).isBlank()) {
      log.warn("{} is empty, so {}. Set it, or leave it out", written.getName(), effect);
    }
  }

  private String textOf(ConfigurationProperty written) {
    return String.valueOf(placeholders.resolvePlaceholders(written.getValue()));
  }
}
