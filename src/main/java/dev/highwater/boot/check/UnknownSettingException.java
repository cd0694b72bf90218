package dev.highwater.boot.check;

/**
 * The configuration has an unknown or ineffective setting. The message is one line for the
 * operator.
 */
final class UnknownSettingException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnknownSettingException(String message) {
    super(message);
  }
}
