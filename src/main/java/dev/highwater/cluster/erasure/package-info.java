/** Erasure across a cluster, and the tombstones that keep deleted data from coming back. */
@NullMarked
package dev.highwater.cluster.erasure;

import org.jspecify.annotations.NullMarked;
