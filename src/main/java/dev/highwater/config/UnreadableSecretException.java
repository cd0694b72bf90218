package dev.highwater.config;

/** The file that a secret setting names cannot be used. Never includes the secret or the path. */
public final class UnreadableSecretException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String problem;

  UnreadableSecretException(String setting, String problem) {
    super(setting + ": " + problem);
    this.problem = problem;
  }

  /** The message without the setting's name. */
  public String problem() {
    return problem;
  }
}
