/**
 * Decides what is delivered when: fair scheduling, retries, circuit breakers, ordering and
 * dead-lettering.
 *
 * <p>Provides at-least-once delivery and isolates tenants and sinks from each other. Never delivers
 * a row above the durable mark. Outcomes are idempotent writes that bypass the writer thread; only
 * pausing and resuming a sink are writer commands.
 *
 * <p>This package holds the API and the wiring. Start with {@code Dispatcher}, and then read {@code
 * DeliveryScheduler} and {@code DeliveryLane}.
 */
@NullMarked
@ApplicationModule(
    allowedDependencies = {
      "config",
      "hook",
      "redaction",
      "body",
      "body::batch",
      "rules",
      "rules::expression",
      "store",
      "store::codec",
      "queue",
      "queue::command",
      "queue::rows",
      "source",
      "source :: signature",
      "sink",
      "sink::pull",
      "task"
    })
package dev.highwater.dispatch;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
