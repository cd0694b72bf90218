/**
 * Decodes a body within bounds, whatever its compression, charset and format, and reads the value
 * at a path. A body that nothing reads is never decoded.
 *
 * <p>Read {@link dev.highwater.body.LazyDecodedBody}, {@link dev.highwater.body.BodyPathResult} and
 * {@link dev.highwater.body.JsonDocument} first.
 */
@NullMarked
@ApplicationModule(allowedDependencies = {"config", "hook", "redaction"})
package dev.highwater.body;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
