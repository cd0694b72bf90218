/**
 * The API for delivery destinations. Each transport has a sub-package, which alone uses its client
 * library.
 */
@NullMarked
@ApplicationModule(
    allowedDependencies = {
      "config",
      "net",
      "aws",
      "hook",
      "task",
      "redaction",
      "body",
      "body::batch",
      "rules",
      "rules::expression"
    })
package dev.highwater.sink;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
