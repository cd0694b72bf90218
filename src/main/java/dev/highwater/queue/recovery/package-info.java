/** Removes unacknowledged writes after a failure or a crash. */
@NullMarked
@NamedInterface("recovery")
package dev.highwater.queue.recovery;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
