package dev.highwater.config;

/** A setting breaks its {@linkplain Setting declaration}. Never includes a text value. */
public sealed class InvalidSettingException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String key;
  private final String problem;

  InvalidSettingException(String key, String problem) {
    String shown = SettingsErrorMasker.maskName(key);
    super(shown + " " + problem);
    this.key = shown;
    this.problem = problem;
  }

  public String key() {
    return key;
  }

  /** The message without the key. */
  public String problem() {
    return problem;
  }

  /** No setting has this key, so no value would be valid. */
  public static final class UnknownKeyException extends InvalidSettingException {
    private static final long serialVersionUID = 1L;

    public UnknownKeyException(String key, String problem) {
      super(key, problem);
    }
  }
}
