package dev.highwater.recovery;

import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.SourceRef;
import dev.highwater.hook.VerificationStatus;
import dev.highwater.source.RecoverySettings;
import dev.highwater.store.StoreException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells which of a webhook's events a source has, or had until they were erased. */
record ReceivedEvents(
    EventTraces traces, EventHookLookup hooks, SourceRef source, RecoverySettings settings) {
  @Nullable HookId find(String eventId) throws StoreException {
    return hooks.findHook(source, eventId, this::isFromThisWebhook);
  }

  /** A dedupe key can outlast its hook, which retention removes. */
  boolean hasKey(List<byte[]> anyOf) throws StoreException {
    return !anyOf.isEmpty() && traces.hasDedupeKey(source, anyOf);
  }

  /** Whether there is no reason to request the event. */
  boolean knows(String eventId, List<byte[]> dedupeKeys, long now) throws StoreException {
    return hasKey(dedupeKeys) || find(eventId) != null || wasErased(eventId, now);
  }

  ReceivedEvents with(RecoverySettings other) {
    return new ReceivedEvents(traces, hooks, source, other);
  }

  /** Call after the other lookups: an erasure between them then shows here. */
  boolean wasErased(String eventId, long now) throws StoreException {
    return traces.wasErased(source, eventId, now);
  }

  /** Several webhooks may post to one source, and they share an event's id but not its body. */
  private boolean isFromThisWebhook(Hook.Content hook) {
    Long id = settings.hookId();
    String sender =
        hook.headers()
            .first(id == null ? "X-GitHub-Hook-Installation-Target-Type" : "X-GitHub-Hook-ID");
    return hook.verification() != VerificationStatus.FAILED
        && (sender == null
            || (id == null
                ? !Set.of("repository", "organization").contains(sender)
                : sender.equals(id.toString())));
  }
}
