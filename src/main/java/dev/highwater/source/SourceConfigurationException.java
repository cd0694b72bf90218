package dev.highwater.source;

import dev.highwater.config.InvalidSettingException.UnknownKeyException;
import dev.highwater.config.SettingsErrorMasker;
import org.jspecify.annotations.Nullable;

/**
 * Reports an invalid source setting in one line: the key, the problem and the fix. Never includes a
 * secret.
 */
public final class SourceConfigurationException extends RuntimeException {
  private final String key;
  private final String problem;

  public SourceConfigurationException(String key, String problem) {
    this(key, problem, null);
  }

  public SourceConfigurationException(String key, String problem, @Nullable Throwable cause) {
    String shown = SettingsErrorMasker.maskName(key);
    super(shown + ": " + problem, cause);
    this.key = shown;
    this.problem = problem;
  }

  /** Takes an error whose message starts with a key that is relative to {@code parent}. */
  public static SourceConfigurationException below(String parent, IllegalArgumentException error) {
    String[] parts = String.valueOf(error.getMessage()).split(" ", 2);
    // The cause of any other error may quote a secret.
    return new SourceConfigurationException(
        parent + "." + parts[0],
        parts[parts.length - 1],
        error instanceof UnknownKeyException ? error : null);
  }

  /** The full key, as in a properties file. */
  public String key() {
    return key;
  }

  /** Returns the message without the key. */
  public String problem() {
    return problem;
  }
}
