package dev.highwater.recovery;

import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.SourceRef;
import dev.highwater.store.StoreException;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds stored hooks by the provider's event id, or by their arrival. Thread-safe. */
public interface EventHookLookup {
  /** The first durable hook of that event that passes the test. */
  @Nullable HookId findHook(SourceRef source, String eventId, Predicate<Hook.Content> test)
      throws StoreException;

  /**
   * Reads a page of the verified hooks that arrived in a time, newest first. Both ends count.
   *
   * @param below what the previous page returned, or {@code Long.MAX_VALUE} for the first
   * @param skipped the event ids of hooks that need not be read
   * @return empty after the last page
   */
  OptionalLong readHooks(
      SourceRef source,
      long since,
      long until,
      long below,
      Set<String> skipped,
      Consumer<Hook.Content> reader)
      throws StoreException;
}
