/** Keeps a caller who is limited to some tenants away from the others. */
@NullMarked
package dev.highwater.operator.tenant;

import org.jspecify.annotations.NullMarked;
