/** Tracks which members have applied a change. */
@NullMarked
package dev.highwater.cluster.confirmation;

import org.jspecify.annotations.NullMarked;
