package dev.highwater.cluster.search;

import dev.highwater.hook.HookHead;
import dev.highwater.hook.HookId;
import dev.highwater.operator.search.CorruptHook;
import dev.highwater.operator.search.DeliverySummary;
import dev.highwater.operator.search.HookMatcher;
import dev.highwater.operator.search.HookPage;
import dev.highwater.operator.search.HookQuery;
import dev.highwater.operator.search.HookSearch;
import dev.highwater.operator.search.HookSummary;
import dev.highwater.operator.search.HookWithDeliveries;
import dev.highwater.source.SourceDirectory;
import dev.highwater.store.ReadBudget;
import dev.highwater.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Searches the hooks of all nodes in the cluster's database. Thread-safe. */
final class ClusterHookSearch implements HookSearch {

  private final ClusterHookReader reader;
  private final SourceDirectory sources;

  ClusterHookSearch(ClusterHookReader reader, SourceDirectory sources) {
    this.sources = sources;
    this.reader = reader;
  }

  @Override
  public HookPage page(HookQuery query, long below, int limit) throws StoreException {

    return ReadBudget.briefly(
        () -> {
          var page = new PageCollector(new HookMatcher(query, sources));
          OptionalLong next = reader.scan(query, below, limit, page);
          return new HookPage(page.hooks, page.corrupt, next, page.matcher.scanned());
        });
  }

  @Override
  public long keptSince() throws StoreException {
    return reader.keptSince();
  }

  @Override
  public @Nullable HookWithDeliveries find(HookId id) throws StoreException {
    return ReadBudget.<@Nullable HookWithDeliveries, StoreException>retrying(
        () -> reader.find(id, true));
  }

  @Override
  public @Nullable HookWithDeliveries findHead(HookId id) throws StoreException {
    return ReadBudget.<@Nullable HookWithDeliveries, StoreException>retrying(
        () -> reader.find(id, false));
  }

  /** Matches the content here, because the database holds it encoded. */
  private static final class PageCollector implements ClusterHookReader.Collector {
    private final HookMatcher matcher;
    private final List<HookSummary> hooks = new ArrayList<>();
    private final List<CorruptHook> corrupt = new ArrayList<>();

    PageCollector(HookMatcher matcher) {
      this.matcher = matcher;
    }

    @Override
    public boolean needsBody(HookHead hook) {
      return matcher.needsBody(hook);
    }

    @Override
    public void offer(HookHead hook, DeliverySummary deliveries) {
      if (matcher.matches(hook)) {
        hooks.add(matcher.summaryOf(hook, deliveries));
      }
    }

    @Override
    public void corrupt(long seq, HookId id, String reason) {
      corrupt.add(new CorruptHook(seq, id, reason));
    }

    @Override
    public int size() {
      return hooks.size() + corrupt.size();
    }
  }
}
