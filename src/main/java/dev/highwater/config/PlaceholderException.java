package dev.highwater.config;

/** A setting has a placeholder that cannot be resolved. The message never holds its value. */
public final class PlaceholderException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String key;
  private final String problem;

  PlaceholderException(String key, String problem) {
    String shown = SettingsErrorMasker.maskName(key);
    super(shown + ": " + problem);
    this.key = shown;
    this.problem = problem;
  }

  public String key() {
    return key;
  }

  public String problem() {
    return problem;
  }
}
