package dev.highwater.rules.expression;

/**
 * Work on a body takes more than its thread may spend outside a pool. Unlike a failure, it decides
 * nothing.
 */
public final class WorkLimitException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public WorkLimitException() {
    super(null, null, false, false);
  }
}
