/** Reads the hooks of all nodes from the database, for the API and for claim checks. */
@NullMarked
@NamedInterface("search")
package dev.highwater.cluster.search;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
