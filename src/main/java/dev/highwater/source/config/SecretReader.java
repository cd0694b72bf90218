package dev.highwater.source.config;

import dev.highwater.config.SecretResolver;
import dev.highwater.config.UnreadableSecretException;
import dev.highwater.source.SourceConfigurationException;

/**
 * Resolves a secret from a literal or a {@code file:} reference. Error messages never include the
 * value.
 */
final class SecretReader {
  /** For the operator's configuration, which may name files. */
  static final SecretReader FOR_CONFIGURATION = new SecretReader(true);

  /** For API callers, who must not read this machine's files. */
  static final SecretReader FOR_API = new SecretReader(false);

  private final boolean readsFiles;

  private SecretReader(boolean readsFiles) {
    this.readsFiles = readsFiles;
  }

  /**
   * Resolves the secret configured at {@code key}.
   *
   * @throws SourceConfigurationException if it is empty, unresolved or unreadable
   */
  String read(String key, String configured) {
    if (!readsFiles && SecretResolver.namesFile(configured)) {
      throw new SourceConfigurationException(
          key,
          "is a file of this machine, which only the configuration may name; write the secret itself");
    }
    String secret;
    try {
      secret = SecretResolver.resolve(key, configured);
    } catch (UnreadableSecretException e) {
      throw new SourceConfigurationException(key, e.problem());
    }
    if (secret.isBlank()) {
      throw new SourceConfigurationException(key, "is empty; an empty secret verifies anything");
    }
    return secret;
  }
}
