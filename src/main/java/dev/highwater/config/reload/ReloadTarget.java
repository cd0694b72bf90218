package dev.highwater.config.reload;

import dev.highwater.config.WatchedFiles;
import org.springframework.core.env.ConfigurableEnvironment;

/** The part of a node that a reload changes. Called by one thread at a time. */
public interface ReloadTarget {
  /**
   * Validates the settings without changing anything but the access tokens, and throws if they are
   * invalid.
   *
   * @param files resolves the secrets
   */
  Prepared prepare(ConfigurableEnvironment settings, WatchedFiles files);

  /** Explains a failure in one line without secrets. */
  String explain(RuntimeException failure);

  /** A validated change. */
  interface Prepared extends AutoCloseable {
    /** Applies all of the change, or throws and applies nothing. */
    ReloadStatus.SourceChanges apply();

    /** Frees whatever was not applied. */
    @Override
    void close();
  }
}
