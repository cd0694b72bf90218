/** Moves deliveries between members: claims, leases, hand-over, outcomes and reconciliation. */
@NullMarked
package dev.highwater.cluster.ownership;

import org.jspecify.annotations.NullMarked;
