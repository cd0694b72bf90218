/** What the tests of all modules share. */
@NullMarked
package dev.highwater.testing;

import org.jspecify.annotations.NullMarked;
