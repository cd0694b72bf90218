/** The long run under load that looks for leaks. */
@NullMarked
package dev.highwater.soak;

import org.jspecify.annotations.NullMarked;
