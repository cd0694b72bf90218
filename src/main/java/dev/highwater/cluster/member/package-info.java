/** Membership: joining, positions, heartbeats and revocation. */
@NullMarked
package dev.highwater.cluster.member;

import org.jspecify.annotations.NullMarked;
