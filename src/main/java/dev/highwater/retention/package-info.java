/**
 * Decides what is kept and for how long: expires delivered hooks and erases hooks on request.
 *
 * <p>A hook expires only when its last obligation is settled (safe deletion). All deletions go
 * through the writer.
 */
@NullMarked
@ApplicationModule(
    allowedDependencies = {
      "config",
      "net",
      "aws",
      "hook",
      "store",
      "store::codec",
      "store::encryption",
      "store::disk",
      "store::rocks",
      "task",
      "queue",
      "queue::rows",
      "queue::command"
    })
package dev.highwater.retention;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
