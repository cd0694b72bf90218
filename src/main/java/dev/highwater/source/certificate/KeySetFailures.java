package dev.highwater.source.certificate;

import dev.highwater.hook.SourceRef;
import dev.highwater.source.Source;
import dev.highwater.source.SourceChangeListener;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The sources whose key set keeps failing to download. Their cached keys hide that from senders for
 * a day. Holds at most one entry per source. Thread-safe.
 */
public final class KeySetFailures implements SourceChangeListener {
  private final Map<SourceRef, String> causes = new ConcurrentHashMap<>();
  private final AtomicLong changes = new AtomicLong();

  /** The latest cause for each such source. */
  public Map<SourceRef, String> bySource() {
    return new HashMap<>(causes);
  }

  /**
   * Runs a source's fetch and then notes its state, unless a source has changed meanwhile.
   *
   * @param lastingFailure gives null unless the fetches keep failing
   */
  <T> T around(SourceRef source, Supplier<T> fetch, Supplier<@Nullable String> lastingFailure) {
    long before = changes.get();
    T outcome = fetch.get();
    String cause = lastingFailure.get();
    causes.compute(source, (_, old) -> cause == null || changes.get() == before ? cause : old);
    return outcome;
  }

  private void clear(SourceRef source) {
    changes.incrementAndGet();
    causes.remove(source);
  }

  /** The URL may be another now. */
  @Override
  public void changed(Source source) {
    clear(source.ref());
  }

  @Override
  public void removed(SourceRef source, boolean lastOfTenant) {
    clear(source);
  }
}
