/**
 * Sources as validated, immutable snapshots: who sends hooks, how they are verified and
 * deduplicated, and which sinks receive them.
 */
@NullMarked
@ApplicationModule(
    allowedDependencies = {
      "config",
      "net",
      "config::reload",
      "hook",
      "redaction",
      "body",
      "body::batch",
      "body::masking",
      "rules",
      "rules::expression",
      "store",
      "store::codec",
      "task",
      "queue",
      "queue::admission",
      "queue::command",
      "queue::rows",
      "sink"
    })
package dev.highwater.source;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
