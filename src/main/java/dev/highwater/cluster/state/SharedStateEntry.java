package dev.highwater.cluster.state;

import dev.highwater.store.codec.SharedStateKey;
import dev.highwater.store.codec.SharedStateVersion;
import org.jspecify.annotations.Nullable;

/**
 * One version of a shared item.
 *
 * @param value the row as a node stores it, possibly a secret; null if deleted
 */
record SharedStateEntry(SharedStateKey key, SharedStateVersion version, byte @Nullable [] value) {}
