package dev.highwater.cluster.status;

import dev.highwater.cluster.clock.DatabaseClock;
import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.database.Transaction;
import dev.highwater.cluster.member.DepartedMembers;
import dev.highwater.cluster.member.Heartbeat;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.member.Membership;
import dev.highwater.cluster.ownership.OwnershipCoordinator;
import dev.highwater.cluster.ownership.ReplicationBacklog;
import dev.highwater.cluster.rows.DeliveryTimes;
import dev.highwater.dispatch.DispatchStats;
import dev.highwater.dispatch.Dispatcher;
import dev.highwater.dispatch.RemoteSinkBacklogs;
import dev.highwater.dispatch.SinkStats;
import dev.highwater.operator.peers.ClusterInspector;
import dev.highwater.operator.peers.ClusterStatus;
import dev.highwater.operator.peers.ClusterStatus.MissingSinks;
import dev.highwater.operator.peers.ClusterStatus.Snapshot;
import dev.highwater.operator.peers.NodeReport;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.store.StoreException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the cluster's status in memory, so that health, metrics and the API never wait for the
 * database. The status thread calls {@link #refresh}; any thread may read.
 */
public final class ClusterMonitor implements ClusterInspector {
  /** Sink reports grow with the number of sinks, so they are exchanged less often with many. */
  private static final int SINKS_PER_SKIPPED_REFRESH = 2_000;

  private static final String VERSION =
      Objects.requireNonNullElse(
          ClusterMonitor.class.getPackage().getImplementationVersion(), "dev");

  private final Database database;
  private final String node;
  private final MemberSession session;
  private final Heartbeat heartbeat;
  private final OwnershipCoordinator ownership;
  private final WriteQueueStatusReader queue;
  private final DispatchStats stats;
  private final DatabaseClock clock;
  private final SettingsExchange settings;
  private final MissingMemberDetector missing;
  private final DepartedMembers departed;
  private final DatabaseProblemMutes mutes;
  private final MemberReportTable<NodeReport> reportTable;
  private final UnownedDeliveryCounter unowned;
  private final ClusterSinkBacklogs remoteBacklogs;
  private final MissingSinkDetector missingSinkDetector;

  private Map<Integer, NodeReport> reports = Map.of();
  private @Nullable UUID self;
  private int skippedSinkRefreshes;

  private volatile NodeReport local = NodeReport.EMPTY;
  private volatile Snapshot snapshot = Snapshot.NONE;
  private volatile List<MissingSinks> missingSinks = List.of();
  private volatile @Nullable String pollFailure;
  private volatile long commits;

  ClusterMonitor(
      DepartedMembers departed,
      Database database,
      String node,
      MemberSession session,
      Heartbeat heartbeat,
      OwnershipCoordinator ownership,
      WriteQueueStatusReader queue,
      Dispatcher dispatcher,
      UnownedDeliveryCounter unowned,
      SettingsExchange settings,
      MissingMemberDetector missing,
      DatabaseProblemMutes mutes,
      DatabaseClock clock,
      DeliveryTimes times) {
    this.settings = settings;
    this.missing = missing;
    this.departed = departed;
    this.mutes = mutes;
    this.database = database;
    this.node = node;
    this.session = session;
    this.heartbeat = heartbeat;
    this.ownership = ownership;
    this.queue = queue;
    this.stats = dispatcher.stats();
    this.clock = clock;
    this.reportTable = new MemberReportTable<>(database, "node", NodeReport.class);
    this.unowned = unowned;
    this.remoteBacklogs = new ClusterSinkBacklogs(database, session, dispatcher, times);
    this.missingSinkDetector = new MissingSinkDetector(database, node, stats);
  }

  public ClusterStatus status() {
    String refusal = session.refusal();
    boolean connected = session.current() != null && refusal == null;
    String joinFailure = session.lastFailure();
    String failure = connected ? pollFailure : joinFailure != null ? joinFailure : refusal;
    UnownedDeliveryCounter.Counts counts = unowned.counts();
    return new ClusterStatus(
        node,
        connected,
        failure,
        local,
        snapshot,
        counts.deliveries(),
        counts.hooksOnlyInDatabase(),
        missingSinks);
  }

  @Override
  public Optional<ClusterStatus> find() {
    return Optional.of(status());
  }

  @Override
  public List<String> missingMembers() {
    return missing.names();
  }

  @Override
  public boolean forget(String member) throws StoreException {
    return missing.forget(member);
  }

  @Override
  public ForgetResult forgetDeparted(String member) throws StoreException {
    if (departed.forget(member)) {
      return ForgetResult.FORGOTTEN;
    }
    if (missing.forget(member)) {
      // That has recorded it as a member that left.
      departed.forget(member);
      return ForgetResult.FORGOTTEN;
    }
    return departed.isLive(member) ? ForgetResult.LIVE : ForgetResult.UNKNOWN;
  }

  /** This node's commits that are not yet fsynced in its store. */
  public long unsyncedCommits() {
    return Math.max(0, session.position() - session.durablePosition());
  }

  /** The sum of the members' positions, which stands still while the cluster is idle. */
  public long commits() {
    return commits;
  }

  /** Members that this node has revoked since startup. */
  public long takeovers() {
    return heartbeat.revocations();
  }

  /** Deliveries that this node has claimed from former members since startup. */
  public long claimedDeliveries() {
    return ownership.claimed();
  }

  /** The current time by the database's clock, also during an outage. */
  public Instant now() {
    return Instant.ofEpochMilli(clock.millis());
  }

  RemoteSinkBacklogs remoteBacklogs() {
    return remoteBacklogs;
  }

  /** Reads the members, and if asked the reports about sinks too. */
  void refresh(boolean withSinks) throws StoreException {
    try {
      poll(withSinks);
    } finally {
      settings.accept(status());
    }
  }

  private void poll(boolean withSinks) throws StoreException {
    List<SinkStats> sinks = stats.sinks();
    local = localReport(sinks);
    Membership membership = session.current();
    try {

      // Also when not joined: reads still work while commits wait for a missing standby.
      snapshot = database.transaction(transaction -> readSnapshot(transaction, membership));
      if (membership != null && withSinks) {
        refreshSinks(membership.number(), sinks.size());
      }
      pollFailure = null;
    } catch (StoreException e) {
      pollFailure = e.getMessage();
      throw e;
    }
  }

  private NodeReport localReport(List<SinkStats> sinks) throws StoreException {
    ReplicationBacklog backlog = ownership.backlog();
    OptionalLong skew = clock.skew();
    return new NodeReport(
        queue.status().drain() != null,
        !ownership.isReconciled(),
        sinks.stream().mapToLong(SinkStats::pending).sum(),
        sinks.stream().mapToLong(SinkStats::deadLetters).sum(),
        backlog.unreplicated(),
        backlog.outbox(),
        backlog.standby(),
        settings.report(),
        skew.isEmpty() ? null : Math.round(skew.getAsLong() / 1000.0),
        VERSION);
  }

  private Snapshot readSnapshot(Transaction transaction, @Nullable Membership membership)
      throws SQLException {
    if (membership != null) {
      self = membership.id();
      reports = reportTable.exchange(transaction, membership.number(), local);
    }
    mutes.refresh(transaction, membership != null);
    commits = ClusterStatusQueries.commits(transaction);
    return new Snapshot(
        now(),
        ClusterStatusQueries.members(transaction, self, reports),
        ClusterStatusQueries.takeovers(transaction),
        ClusterStatusQueries.leases(transaction),
        ClusterStatusQueries.synchronousStandby(transaction));
  }

  private void refreshSinks(int member, int sinks) throws StoreException {
    if (skippedSinkRefreshes++ < sinks / SINKS_PER_SKIPPED_REFRESH) {
      return;
    }
    skippedSinkRefreshes = 0;
    missingSinks = missingSinkDetector.detect(member, unowned.counts().bySink());
    remoteBacklogs.refresh(member, unowned.counts().bySink(), missingSinkDetector.configured());
  }
}
