package dev.highwater.store;

import java.util.Arrays;

/** The place of a hook or a quarantined request. Compare keys with {@link #compareTo} only. */
record BodyRowKey(ColumnFamily family, byte[] key) implements Comparable<BodyRowKey> {
  @Override
  public int compareTo(BodyRowKey other) {
    return family == other.family
        ? Arrays.compareUnsigned(key, other.key)
        : family.compareTo(other.family);
  }
}
