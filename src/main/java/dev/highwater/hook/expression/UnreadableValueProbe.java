package dev.highwater.hook.expression;

import dev.highwater.hook.body.BodyPathResult;
import dev.highwater.hook.body.BodyValues;
import dev.highwater.hook.body.ItemPath;
import dev.highwater.hook.body.LazyDecodedBody;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tells a value that a body lacks from one that a body rule would find unreadable. */
final class UnreadableValueProbe implements BodyValues {
  private final BodyValues values;
  private boolean isUnreadable;

  private UnreadableValueProbe(BodyValues values) {
    this.values = values;
  }

  /** Whether one of the paths that the reader scans is unreadable. */
  static boolean test(BodyValues values, Consumer<BodyValues> reader) {
    var probe = new UnreadableValueProbe(values.orQuery());
    reader.accept(probe);
    return probe.isUnreadable;
  }

  @Override
  public BodyPathResult scan(List<String> path) {
    BodyPathResult value = values.scanWithClaims(path);
    // A scan also calls a body unreadable that is no JSON, and so has no values.
    isUnreadable |= value.isUnreadable() && values.select(path).isUnreadable();
    return value;
  }

  @Override
  public BodyPathResult select(List<String> path) {
    return values.select(path);
  }

  @Override
  public byte[] sha256() {
    return values.sha256();
  }

  @Override
  public @Nullable LazyDecodedBody query() {
    return values.query();
  }

  @Override
  public List<ItemPath> itemPaths(List<String> path) {
    return values.itemPaths(path);
  }
}
