package dev.highwater.source.certificate;

import dev.highwater.hook.SourceRef;
import dev.highwater.source.Source;
import dev.highwater.source.SourceChangeListener;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The sources whose key set keeps failing to download. Their cached keys hide that from senders for
 * a day. Holds at most one entry per source. Thread-safe.
 */
public final class KeySetFailures implements SourceChangeListener {
  private final Map<SourceRef, String> causes = new ConcurrentHashMap<>();

  /** The latest cause for each such source. */
  public Map<SourceRef, String> bySource() {
    return new HashMap<>(causes);
  }

  /** Notes the state of a source's fetches; the cause is null unless they keep failing. */
  void update(SourceRef source, @Nullable String cause) {
    causes.compute(source, (_, _) -> cause);
  }

  private void clear(SourceRef source) {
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
