/** Runs replay jobs in bounded, rate-limited steps. */
@NullMarked
@NamedInterface("job")
package dev.highwater.replay.job;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
