/** What connections take from the host: its proxy, CAs, names, time zone and file descriptors. */
@NullMarked
@ApplicationModule(allowedDependencies = {})
package dev.highwater.net;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
