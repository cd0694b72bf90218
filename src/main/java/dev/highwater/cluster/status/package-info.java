/** What operators see of a cluster, polled in the background. */
@NullMarked
@NamedInterface("status")
package dev.highwater.cluster.status;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
