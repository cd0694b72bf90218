package dev.highwater.cli;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Finds a node's operator port and generated token from its settings. That takes other modules, so
 * {@code boot} implements it and names its class in {@code spring.factories}.
 */
public interface NodeLocator {
  /**
   * Loads the settings that a start in this directory and environment would.
   *
   * @param config a settings file besides those
   * @param url the URL that the user has chosen, if any
   * @throws RuntimeException if the settings cannot be loaded; its message may quote a secret
   */
  Node locate(@Nullable Path config, @Nullable String url);

  /**
   * Where to call, and with what.
   *
   * @param tokenFile null unless the URL is that node's port on loopback, and it accepts the token
   */
  record Node(String url, @Nullable Path tokenFile) {}
}
