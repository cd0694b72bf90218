/** The quarantine of a cluster: kept in the database and mirrored on every node. */
@NullMarked
@NamedInterface("quarantine")
package dev.highwater.cluster.quarantine;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
