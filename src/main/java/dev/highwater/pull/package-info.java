/**
 * Serves the consumers of pull sinks on the public port. Dispatch decides what is due and offers
 * it; this module leases the offers and reports what became of them.
 */
@NullMarked
@ApplicationModule(
    allowedDependencies = {
      "config",
      "hook",
      "task",
      "redaction",
      "body",
      "rules::expression",
      "store",
      "store::codec",
      "queue",
      "queue::admission",
      "queue::command",
      "sink",
      "sink::pull",
      "source",
      "ingest",
      "ingest::tomcat",
      "dispatch"
    })
package dev.highwater.pull;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
