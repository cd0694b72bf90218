package dev.highwater.body.batch;

import dev.highwater.body.BatchItem;
import dev.highwater.body.BodyPathResult;
import dev.highwater.body.BodyValues;
import dev.highwater.body.LazyDecodedBody;
import dev.highwater.body.PathSteps;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads an object within the body as if it were the body, but visits none of its lists. */
public record MemberValues(BodyValues body, PathSteps member) implements BodyValues, BatchItem {
  @Override
  public BodyPathResult scan(PathSteps path) {
    return select(path);
  }

  @Override
  public BodyPathResult select(PathSteps path) {
    return body.select(member.then(path));
  }

  @Override
  public BodyPathResult findItem(PathSteps path, Predicate<@Nullable BatchItem> wanted) {
    return BodyPathResult.ABSENT;
  }

  @Override
  public byte[] sha256() {
    return body.sha256();
  }

  @Override
  public @Nullable LazyDecodedBody query() {
    return null;
  }
}
