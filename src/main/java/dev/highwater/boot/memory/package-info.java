/** Returns memory to the operating system while the process is idle or near its size. */
@NullMarked
package dev.highwater.boot.memory;

import org.jspecify.annotations.NullMarked;
