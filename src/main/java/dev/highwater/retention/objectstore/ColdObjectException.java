package dev.highwater.retention.objectstore;

import java.io.IOException;

/** An object is in a storage class such as Glacier, and unreadable until someone restores it. */
public final class ColdObjectException extends IOException {
  private static final long serialVersionUID = 1;

  ColdObjectException(String name, ObjectStore store, Throwable cause) {
    super(name + " in " + store + " is in cold storage and must be restored in S3 first", cause);
  }
}
