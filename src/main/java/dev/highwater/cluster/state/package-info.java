/**
 * Stored sources, catch URLs, tenant limits, pauses and claim signing keys. The database decides
 * each change, and every node keeps a full copy in the rows that {@code wal: local} uses.
 */
@NullMarked
package dev.highwater.cluster.state;

import org.jspecify.annotations.NullMarked;
