/**
 * Shared HTTP conventions of the operator API: JSON format, errors, paging and parameter
 * validation.
 */
@NullMarked
@NamedInterface("http")
package dev.highwater.operator.http;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
