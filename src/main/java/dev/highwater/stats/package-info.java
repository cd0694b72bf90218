/** Counts requests and deliveries, keeps their history, and notices sources that fall silent. */
@NullMarked
@ApplicationModule(
    allowedDependencies = {
      "hook",
      "store",
      "store::codec",
      "task",
      "queue",
      "redaction",
      "source",
      "source::signature",
      "ingest",
      "dispatch",
      "notification"
    })
package dev.highwater.stats;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
