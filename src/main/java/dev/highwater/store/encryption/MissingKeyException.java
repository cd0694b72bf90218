package dev.highwater.store.encryption;

/** A value needs a key that this node lacks. It is intact, so never treat it as corrupt. */
public final class MissingKeyException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String problem;

  MissingKeyException(String problem) {
    super("a stored value " + problem);
    this.problem = problem;
  }

  /** One line for the operator about what holds the value, such as "the database". */
  public String messageAbout(String subject) {
    return subject + " " + problem;
  }
}
