/**
 * Asks GitHub or Stripe to redeliver hooks that never arrived. They come in through the public port
 * like any others, so deduplication makes a repeated request harmless, and lost state only costs a
 * longer listing.
 */
@NullMarked
@ApplicationModule(
    allowedDependencies = {
      "config",
      "hook",
      "redaction",
      "store",
      "store::codec",
      "task",
      "queue",
      "queue::command",
      "source",
      "sink"
    })
package dev.highwater.recovery;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
