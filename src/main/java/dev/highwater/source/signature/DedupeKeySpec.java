package dev.highwater.source.signature;

import dev.highwater.rules.BodyPath;
import dev.highwater.source.signature.scheme.SignedJsonItemSplitter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes which parts of a request make up its dedupe key. */
public sealed interface DedupeKeySpec {
  /** No key: no hook is a duplicate. */
  record None() implements DedupeKeySpec {}

  /** A header value. */
  record Header(String name) implements DedupeKeySpec {}

  /** A body field. */
  record Field(BodyPath field) implements DedupeKeySpec {}

  /**
   * The body's SHA-256, for providers that send no event id.
   *
   * @param without a member of the outermost JSON objects that differs in a retry, or null
   */
  record BodyHash(@Nullable String without) implements DedupeKeySpec {
    public BodyHash() {
      this(null);
    }
  }

  /**
   * An id that different events may share, joined with the hash of the body. The first release
   * stored the id alone, so that is looked up as well.
   */
  record WithBody(DedupeKeySpec id) implements DedupeKeySpec {}

  /** The joined keys of all items of a list. */
  record EachItem(SignedJsonItemSplitter items, DedupeKeySpec key) implements DedupeKeySpec {}

  /** The first key that is present. */
  record FirstOf(List<DedupeKeySpec> keys) implements DedupeKeySpec {
    public FirstOf {
      keys = List.copyOf(keys);
    }
  }

  /** All keys together; absent if any is absent. */
  record Join(List<DedupeKeySpec> keys) implements DedupeKeySpec {
    public Join {
      keys = List.copyOf(keys);
    }
  }

  static DedupeKeySpec inHeader(String name) {
    return new Header(name);
  }

  static DedupeKeySpec inBody(String path) {
    return new Field(BodyPath.parseLenient(path));
  }

  /** A body field, joined with the {@code scope} field if that is present. */
  static DedupeKeySpec inBodyWithin(String path, String scope) {
    DedupeKeySpec id = inBody(path);
    return firstOf(join(id, inBody(scope)), id);
  }

  static DedupeKeySpec join(DedupeKeySpec... keys) {
    return new Join(List.of(keys));
  }

  static DedupeKeySpec firstOf(DedupeKeySpec... keys) {
    return new FirstOf(List.of(keys));
  }
}
