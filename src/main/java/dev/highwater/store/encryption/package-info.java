/** Encrypts stored secrets with {@code highwater.encryption.keys}. */
@NullMarked
@NamedInterface("encryption")
package dev.highwater.store.encryption;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
