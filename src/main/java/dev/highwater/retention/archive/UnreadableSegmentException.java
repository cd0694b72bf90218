package dev.highwater.retention.archive;

import java.io.IOException;

/**
 * An archive segment is corrupt or in cold storage, so retrying will not help. The message names
 * it.
 */
public final class UnreadableSegmentException extends IOException {
  private static final long serialVersionUID = 1;

  UnreadableSegmentException(String message, Throwable cause) {
    super(message, cause);
  }
}
