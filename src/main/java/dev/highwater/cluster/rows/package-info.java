/** Hooks, deliveries and dedupe keys in the database, and their copies in the local store. */
@NullMarked
package dev.highwater.cluster.rows;

import org.jspecify.annotations.NullMarked;
