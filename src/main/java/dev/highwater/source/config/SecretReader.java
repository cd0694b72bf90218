package dev.highwater.source.config;

import dev.highwater.config.SecretResolver;
import dev.highwater.config.UnreadableSecretException;
import dev.highwater.source.SourceConfigurationException;
import java.util.function.BinaryOperator;

/**
 * Resolves a secret from a literal or a {@code file:} reference. Error messages never include the
 * value.
 */
final class SecretReader {
  /** For API callers, who must not read this machine's files. */
  static final SecretReader FOR_API = new SecretReader(false, SecretResolver::resolve);

  private final boolean readsFiles;
  private final BinaryOperator<String> resolver;

  private SecretReader(boolean readsFiles, BinaryOperator<String> resolver) {
    this.readsFiles = readsFiles;
    this.resolver = resolver;
  }

  /**
   * For the operator's configuration, which may name files. The resolver takes a key and its value.
   */
  static SecretReader forConfiguration(BinaryOperator<String> resolver) {
    return new SecretReader(true, resolver);
  }

  boolean isForConfiguration() {
    return readsFiles;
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
      secret = resolver.apply(key, configured);
    } catch (UnreadableSecretException e) {
      throw new SourceConfigurationException(key, e.problem(), e);
    }
    if (secret.isBlank()) {
      throw new SourceConfigurationException(
          key,
          SecretResolver.namesFile(configured)
              ? "the file it names is empty"
              : "is empty; a secret must have a value");
    }
    return secret;
  }
}
