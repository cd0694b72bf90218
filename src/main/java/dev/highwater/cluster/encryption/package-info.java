/** Encrypts secrets in the database, and agrees on the key among the members. */
@NullMarked
@NamedInterface("encryption")
package dev.highwater.cluster.encryption;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
