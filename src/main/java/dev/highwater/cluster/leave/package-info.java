/** Takes the last member back to {@code wal: local}. */
@NullMarked
@NamedInterface("leave")
package dev.highwater.cluster.leave;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
