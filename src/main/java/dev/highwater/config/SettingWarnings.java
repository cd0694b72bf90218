package dev.highwater.config;

import java.util.function.Consumer;
import org.slf4j.Logger;

/** Warnings about settings that still load. A node logs them, and {@code check} lists them. */
public final class SettingWarnings {
  private static final ScopedValue<Consumer<String>> COLLECTOR = ScopedValue.newInstance();

  private SettingWarnings() {}

  public static void warn(Logger log, String warning) {
    COLLECTOR.orElse(log::warn).accept(warning);
  }

  /** Runs the step, and passes on the warnings of this thread instead of logging them. */
  public static void collect(Runnable step, Consumer<String> warnings) {
    ScopedValue.where(COLLECTOR, warnings).run(step);
  }
}
