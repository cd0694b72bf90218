package dev.highwater.body.batch;

import dev.highwater.body.BodyPathResult;
import dev.highwater.body.BodyValues;
import dev.highwater.body.LazyDecodedBody;
import dev.highwater.body.PathSteps;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A body as the events of a {@link Batch} share it, with each value read once. */
final class SharedValues implements BodyValues {
  /** All events share the values outside the list, so each must be cheap to read again. */
  private static final int MAX_SHARED_LENGTH = 1024;

  private final LazyDecodedBody body;
  private final Map<PathSteps, BodyPathResult> scanned = new HashMap<>();
  private final Map<PathSteps, BodyPathResult> selected = new HashMap<>();
  private final Consumer<PathSteps> onScan;

  /** Reports each scanned path to {@code onScan}. */
  SharedValues(LazyDecodedBody body, Consumer<PathSteps> onScan) {
    this.body = body;
    this.onScan = onScan;
  }

  @Override
  public BodyPathResult scan(PathSteps path) {
    onScan.accept(path);
    return scanned.computeIfAbsent(path, _ -> shortened(body.scanWithClaims(path)));
  }

  @Override
  public BodyPathResult select(PathSteps path) {
    return selected.computeIfAbsent(path, body::select);
  }

  @Override
  public byte[] sha256() {
    return body.sha256();
  }

  @Override
  public boolean isArray() {
    return body.isArray();
  }

  @Override
  public @Nullable LazyDecodedBody query() {
    return body.query();
  }

  @Override
  public BodyValues orQuery() {
    return body.orQuery().equals(body) ? this : body.orQuery();
  }

  static BodyPathResult shortened(BodyPathResult value) {
    String text = value.text();
    if (text == null || text.length() <= MAX_SHARED_LENGTH) {
      return value;
    }
    boolean splitsPair = Character.isLowSurrogate(text.charAt(MAX_SHARED_LENGTH));
    return BodyPathResult.of(text.substring(0, MAX_SHARED_LENGTH - (splitsPair ? 1 : 0)));
  }
}
