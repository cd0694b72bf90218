/** The command line. Commands reach a running node only through its REST API. */
@NullMarked
@ApplicationModule(allowedDependencies = {"config", "net", "sink::http"})
package dev.highwater.cli;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
