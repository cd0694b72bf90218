/** The replicated write path: a commit in the database, then a local fsync, then the response. */
@NullMarked
package dev.highwater.cluster.intake;

import org.jspecify.annotations.NullMarked;
