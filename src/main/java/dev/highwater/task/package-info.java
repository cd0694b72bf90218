/**
 * Background tasks, the pools for costly work on bodies, and the order in which the parts of a node
 * start and stop.
 */
@NullMarked
@ApplicationModule(allowedDependencies = {"config", "hook", "body", "store"})
package dev.highwater.task;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
