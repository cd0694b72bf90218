/** The cluster's audit log, to which every node uploads its own. */
@NullMarked
@NamedInterface("audit")
package dev.highwater.cluster.audit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
