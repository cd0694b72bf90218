package dev.highwater.operator.node;

import dev.highwater.hook.ClusterClock;
import dev.highwater.operator.http.ApiException;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.peers.ClusterInspector;
import dev.highwater.operator.peers.ClusterStatus;
import dev.highwater.operator.peers.NodeReport;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.TenantRule;
import dev.highwater.store.StoreException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Reports the cluster's members and replication state. */
@OpenApiName("Cluster")
@RestController
final class ClusterController {
  private final ClusterInspector cluster;
  private final ClusterClock clock;

  ClusterController(ClusterInspector cluster, ClusterClock clock) {
    this.cluster = cluster;
    this.clock = clock;
  }

  /**
   * The cluster as this node last saw it.
   *
   * @param node this node's label
   * @param connected whether this node is joined and the database takes its hooks
   * @param trouble why it is not connected or cannot refresh these figures
   * @param observedAt when the database was last read; absent if never
   * @param synchronousStandby disconnected means that one is configured, and commits wait for it
   * @param hooksOnlyOnNodes hooks that the database lacks; a cut-off or reconciling member may have
   *     more
   * @param hooksOnlyInDatabase an estimate of the unfinished hooks that no live member has fsynced
   * @param unownedDeliveries pending deliveries and dead letters that no live member owns
   * @param members current members, then former ones of the last seven days; at most 100
   * @param takeovers the latest 20, newest first
   * @param leases the first 100 by sink
   * @param time the current time by the database's clock, which dates hooks and deliveries
   * @param skewedMembers members whose own clock is 5 s or more away from the database's
   * @param missingMembers former peers that have not joined this node's database; at most 100
   */
  @OpenApiName("Cluster.Status")
  record ClusterView(
      String node,
      boolean connected,
      @Nullable String trouble,
      @Nullable Instant observedAt,
      ClusterStatus.StandbyState synchronousStandby,
      long hooksOnlyOnNodes,
      long hooksOnlyInDatabase,
      long unownedDeliveries,
      List<MemberView> members,
      List<TakeoverView> takeovers,
      List<LeaseView> leases,
      List<String> missingMembers,
      List<MissingSinksView> missingSinks,
      Instant time,
      List<SkewedMemberView> skewedMembers) {}

  /**
   * A member whose own clock differs from the database's.
   *
   * @param seconds how far it is ahead; negative if it is behind
   */
  @OpenApiName("Cluster.SkewedMember")
  record SkewedMemberView(String member, long seconds) {}

  /**
   * A current or former member.
   *
   * @param self whether it is the responding node
   * @param state silent after half of takeover-after without a heartbeat
   * @param reconciling whether it is still comparing its store with the database
   * @param seenAt its last heartbeat
   * @param unsyncedCommits database commits that it has not yet reported as fsynced
   * @param outboxBatches batches of outcomes that it has yet to upload
   * @param unreplicatedHooks hooks that it has yet to upload
   * @param standbyCopies hooks that it keeps until another member has fsynced them
   * @param leases ordered sinks that it delivers to
   * @param version its release; absent for a former member, and until it has reported
   */
  @OpenApiName("Cluster.Member")
  record MemberView(
      String id,
      String name,
      boolean self,
      ClusterStatus.MemberState state,
      boolean reconciling,
      Instant seenAt,
      long pending,
      long deadLetters,
      long unsyncedCommits,
      long outboxBatches,
      long unreplicatedHooks,
      long standbyCopies,
      long leases,
      @Nullable String version) {

    static MemberView of(ClusterStatus.Member member, NodeReport local) {
      NodeReport report = member.self() ? local : member.report();
      return new MemberView(
          member.id().toString(),
          member.name(),
          member.self(),
          member.state(),
          report.reconciling(),
          member.seenAt(),
          report.pending(),
          report.deadLetters(),
          member.unsyncedCommits(),
          report.outbox(),
          report.unreplicated(),
          report.standby(),
          member.leases(),
          report.version().isEmpty() ? null : report.version());
    }
  }

  /**
   * The revocation of a silent member.
   *
   * @param by the peer that revoked it; every member may claim its work
   */
  @OpenApiName("Cluster.Takeover")
  record TakeoverView(String member, String by, Instant at) {}

  /** An ordered sink, as tenant/source/sink, and the member that delivers to it. */
  @OpenApiName("Cluster.Lease")
  record LeaseView(String sink, String member) {}

  /**
   * Sinks that a member lacks although a peer has them or deliveries wait for them.
   *
   * @param examples the first ten, as tenant/source/sink
   */
  @OpenApiName("Cluster.MissingSinks")
  record MissingSinksView(String member, int count, List<String> examples) {}

  /**
   * Returns the cluster's status, also during a database outage. Responds with 404 unless the node
   * runs with wal: dual.
   */
  @OpenApiName("getCluster")
  @GetMapping("/api/v1/cluster")
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.REFUSED)
  ClusterView cluster() {
    ClusterStatus status = requireCluster();
    ClusterStatus.Snapshot seen = status.database();
    return new ClusterView(
        status.node(),
        status.connected(),
        status.trouble(),
        seen.at(),
        seen.synchronousStandby(),
        status.hooksOnlyOnNodes(),
        status.hooksOnlyInDatabase(),
        status.unownedDeliveries(),
        seen.members().stream().map(member -> MemberView.of(member, status.local())).toList(),
        seen.takeovers().stream().map(t -> new TakeoverView(t.member(), t.by(), t.at())).toList(),
        seen.leases().stream().map(lease -> new LeaseView(lease.sink(), lease.member())).toList(),
        cluster.missingMembers(),
        status.missingSinks().stream()
            .map(m -> new MissingSinksView(m.member(), m.count(), m.examples()))
            .toList(),
        clock.source().instant(),
        status.skewedMembers().stream()
            .map(m -> new SkewedMemberView(m.member(), m.seconds()))
            .toList());
  }

  /**
   * Ends the warning about a missing member that is gone for good, on every node. It can still join
   * later.
   *
   * @param name as in missingMembers
   */
  @OpenApiName("forgetMissingMember")
  @DeleteMapping("/api/v1/cluster/missing-members/{name}")
  @RequiresRole(Role.OPERATOR)
  @ForTenants(TenantRule.REFUSED)
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void forget(@PathVariable String name) throws StoreException {
    requireCluster();
    if (!cluster.forget(name)) {
      throw ApiException.notFound(
          "This node misses no member of that name; see GET /api/v1/cluster.");
    }
  }

  /**
   * Forgets a member that is gone for good, so that it leaves members and unconfirmedMembers, and
   * claim URLs no longer wait for its uploads. It can still join later. Responds with 409 if it is
   * live.
   *
   * @param member its id, or its name for all departed members of that name
   */
  @OpenApiName("forgetMember")
  @DeleteMapping("/api/v1/cluster/members/{member}")
  @RequiresRole(Role.OPERATOR)
  @ForTenants(TenantRule.REFUSED)
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void forgetMember(@PathVariable String member) throws StoreException {
    requireCluster();
    ClusterInspector.ForgetResult result = cluster.forgetDeparted(member);
    if (result == ClusterInspector.ForgetResult.LIVE) {
      throw ApiException.conflict(
          "That member is live. Stop it, and wait until it has left or is taken over.");
    }
    if (result == ClusterInspector.ForgetResult.UNKNOWN) {
      throw ApiException.notFound(
          "No departed member has that name or id; see GET /api/v1/cluster.");
    }
  }

  /** Forgets a member whose name a path cannot carry, such as one with a slash. */
  @OpenApiName("forgetMemberByName")
  @DeleteMapping("/api/v1/cluster/members")
  @RequiresRole(Role.OPERATOR)
  @ForTenants(TenantRule.REFUSED)
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void forgetByName(@RequestParam String name) throws StoreException {
    forgetMember(name);
  }

  private ClusterStatus requireCluster() {
    return cluster
        .find()
        .orElseThrow(
            () -> ApiException.notFound("This node is not in a cluster: highwater.wal is local."));
  }
}
