/**
 * Authentication and authorization on the operator port, as each route declares with {@link
 * dev.highwater.operator.security.RequiresRole}.
 *
 * <p>Health is open to everyone. API routes require a token or a console session with a sufficient
 * role. None of this applies to the public port.
 */
@NullMarked
package dev.highwater.operator.security;

import org.jspecify.annotations.NullMarked;
