package dev.highwater.source.config;

import dev.highwater.config.Setting;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A source's {@code dedupe} setting: {@code none}, one of header, body and join, or only a window
 * for the provider's key.
 */
public record DedupeProperties(
    @Setting(title = "Header", help = "The header that holds it.", example = "X-Event-Id")
        @Nullable String header,
    @Setting(title = "Body path", help = "The field that holds it.", example = "event.id")
        @Nullable String body,
    @Setting(title = "Window", help = "How long a key is remembered; up to 365d.", example = "3d")
        @Nullable Duration window,
    @Setting(title = "Key part", help = "Several values that form the key together.")
        @Nullable List<Part> join) {

  /** One part of a joined key; set exactly one component. */
  public record Part(
      @Setting(title = "Header", help = "The header that holds it.", example = "X-Event-Id")
          @Nullable String header,
      @Setting(title = "Body path", help = "The field that holds it.", example = "event.id")
          @Nullable String body) {}
}
