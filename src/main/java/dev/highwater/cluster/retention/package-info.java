/** Deletes finished hooks and expired dedupe keys from the cluster's database. */
@NullMarked
package dev.highwater.cluster.retention;

import org.jspecify.annotations.NullMarked;
