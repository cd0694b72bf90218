package dev.highwater.body;

import org.jspecify.annotations.Nullable;

/** The values that paths find in a body, or in one event of a {@code Batch}. */
public interface BodyValues {

  /** See {@link LazyDecodedBody#scan}. */
  BodyPathResult scan(PathSteps path);

  /** See {@link LazyDecodedBody#scanWithClaims}. The events of a batch always include claims. */
  default BodyPathResult scanWithClaims(PathSteps path) {
    return scan(path);
  }

  /** See {@link LazyDecodedBody#select}. */
  BodyPathResult select(PathSteps path);

  /** Of the whole body, as received. */
  byte[] sha256();

  /** See {@link LazyDecodedBody#query}. */
  @Nullable LazyDecodedBody query();

  /** See {@link LazyDecodedBody#orQuery}. */
  default BodyValues orQuery() {
    return this;
  }

  /** See {@link LazyDecodedBody#isArray}. */
  default boolean isArray() {
    return false;
  }
}
