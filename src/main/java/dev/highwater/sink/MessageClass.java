package dev.highwater.sink;

/**
 * Each class has a connection of its own, so that a message never waits behind one that takes far
 * longer.
 */
public enum MessageClass {
  SMALL,
  MEDIUM,
  LARGE,

  /** Of any size, but the destination takes long over it, or may close the connection. */
  ISOLATED;

  /** On a slow link a larger message takes seconds. */
  public static final int MAX_SMALL_BYTES = 256 << 10;

  public static final int MAX_MEDIUM_BYTES = 4 << 20;

  public static MessageClass ofSize(long bytes) {
    if (bytes <= MAX_SMALL_BYTES) {
      return SMALL;
    }
    return bytes <= MAX_MEDIUM_BYTES ? MEDIUM : LARGE;
  }
}
