/** Tests that kill or stop the jar, or break its disk. */
@NullMarked
package dev.highwater.durability;

import org.jspecify.annotations.NullMarked;
