/** Connections, transactions and the schema. */
@NullMarked
package dev.highwater.cluster.database;

import org.jspecify.annotations.NullMarked;
