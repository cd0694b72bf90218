/** Tests against what the releases stored and documented. */
@NullMarked
package dev.highwater.release;

import org.jspecify.annotations.NullMarked;
