/** Tests of the modules and the build. */
@NullMarked
package dev.highwater.architecture;

import org.jspecify.annotations.NullMarked;
