/** Tests of the console in a browser, and those that share its fixtures. */
@NullMarked
package dev.highwater.console;

import org.jspecify.annotations.NullMarked;
