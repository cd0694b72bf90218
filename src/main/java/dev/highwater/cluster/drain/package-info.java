/** Decides when a draining member has handed everything over, and lets it leave. */
@NullMarked
@NamedInterface("drain")
package dev.highwater.cluster.drain;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
