/** Archive locations, and the obligation to archive each hook. */
@NullMarked
package dev.highwater.cluster.archive;

import org.jspecify.annotations.NullMarked;
