package dev.highwater.cluster.pull;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.member.ClusterTasks;
import dev.highwater.cluster.member.LossHandler;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.rows.HookTable;
import dev.highwater.dispatch.PullSinks;
import dev.highwater.pull.LeaseBoard;
import dev.highwater.pull.OfferSignals;
import dev.highwater.task.BackgroundTask;
import dev.highwater.task.Phase;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires a cluster's offers and leases. */
@Configuration(proxyBeanMethods = false)
class ClusterPullConfiguration {
  @Bean
  ClusterOfferBoard offerBoard() {
    return new ClusterOfferBoard();
  }

  @Bean
  LossHandler offerWithdrawalAfterLoss() {
    return OfferRows::withdrawAll;
  }

  @Bean
  OfferSweeper offerSweeper(Database database, MemberSession session, PullSinks sinks) {
    return new OfferSweeper(database, session, sinks);
  }

  @Bean
  BackgroundTask pullSweepTask(OfferSweeper sweeper) {
    return ClusterTasks.polling("pull-sweep", OfferSweeper.INTERVAL, sweeper::step);
  }

  @Bean
  BackgroundTask pullOffersTask(
      ClusterOfferBoard board,
      Database database,
      MemberSession session,
      OfferSignals signals,
      OfferSweeper sweeper) {
    var synchronizer =
        new OfferSynchronizer(board, database, session, signals, sweeper::rowsWritten);
    BackgroundTask task =
        BackgroundTask.paced("pull-offers", OfferSynchronizer.MAX_PAUSE, synchronizer::step)
            .in(Phase.CLUSTER_TASKS);
    board.onCommand(task::wake);
    return task;
  }

  @Bean
  LeaseBoard leaseBoard(
      Database database,
      MemberSession session,
      HookTable hooks,
      @Qualifier("pullOffersTask") BackgroundTask offers) {
    return new ClusterLeaseBoard(database, session, hooks, offers::wake);
  }
}
