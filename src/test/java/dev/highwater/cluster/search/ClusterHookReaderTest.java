package dev.highwater.cluster.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.cluster.TestCluster;
import dev.highwater.cluster.TestNode;
import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.rows.ErasureFilter;
import dev.highwater.cluster.rows.HookTable;
import dev.highwater.hook.HookHead;
import dev.highwater.hook.HookId;
import dev.highwater.operator.search.DeliverySummary;
import dev.highwater.operator.search.HookQuery;
import dev.highwater.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class ClusterHookReaderTest {
  @Test
  void aScanStopsBetweenSlowHooksAndContinuesWithoutAGap() throws StoreException {
    TestNode node = TestCluster.shared().a();
    List<String> sent = Stream.generate(() -> node.send("once", "{}")).limit(3).toList();
    var collector = new RejectingCollector();
    var reader =
        new ClusterHookReader(
            node.bean(Database.class),
            node.bean(MemberSession.class),
            node.bean(HookTable.class),
            node.bean(ErasureFilter.class),
            node.bean(ClusterEventIndex.class),
            () -> TimeUnit.SECONDS.toNanos(collector.offered.size()));
    var criteria = new HookQuery("default", "once", null, 0, Long.MAX_VALUE, null);

    OptionalLong next = reader.scan(criteria, Long.MAX_VALUE, 50, collector);
    assertThat(collector.offered).containsExactly(sent.get(2));

    assertThat(reader.scan(criteria, next.orElseThrow(), 50, collector)).isPresent();
    assertThat(collector.offered).containsExactly(sent.get(2), sent.get(1));
  }

  private static final class RejectingCollector implements ClusterHookReader.Collector {
    private final List<String> offered = new ArrayList<>();

    @Override
    public boolean needsBody(HookHead hook) {
      return false;
    }

    @Override
    public void offer(HookHead hook, DeliverySummary deliveries) {
      offered.add(hook.content().id().toString());
    }

    @Override
    public void corrupt(long seq, HookId id, String reason) {
      throw new AssertionError(reason);
    }

    @Override
    public int size() {
      return 0;
    }
  }
}
