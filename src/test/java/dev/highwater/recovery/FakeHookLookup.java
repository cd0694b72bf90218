package dev.highwater.recovery;

import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.SourceRef;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds a hook by its event id with the function, and reads the arrivals one to a page. */
record FakeHookLookup(
    Function<String, Hook.@Nullable Content> byEventId, List<Hook.Content> arrivals)
    implements EventHookLookup {
  @Override
  public @Nullable HookId findHook(SourceRef source, String eventId, Predicate<Hook.Content> test) {
    Hook.Content hook = byEventId.apply(eventId);
    return hook != null && test.test(hook) ? hook.id() : null;
  }

  @Override
  public OptionalLong readHooks(
      SourceRef source,
      long since,
      long until,
      long below,
      Set<String> skipped,
      Consumer<Hook.Content> reader) {
    int index = (int) Math.min(below, arrivals.size()) - 1;
    if (index >= 0 && arrivals.get(index).arrivedWithin(since, until)) {
      reader.accept(arrivals.get(index));
    }
    return index > 0 ? OptionalLong.of(index) : OptionalLong.empty();
  }
}
