/** Connections, transactions and the schema. */
@NullMarked
@NamedInterface("database")
package dev.highwater.cluster.database;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
