package dev.highwater.stats;

import dev.highwater.hook.ClusterClock;
import dev.highwater.notification.TroubleDetector;
import dev.highwater.queue.UnsyncedWriter;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.source.SourceDirectory;
import dev.highwater.store.Store;
import dev.highwater.task.BackgroundTask;
import dev.highwater.task.Phase;
import dev.highwater.task.PhasedLifecycle;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires history and silence. Requires the {@link StatsStore} of the WAL mode. */
@Configuration(proxyBeanMethods = false)
class StatsConfiguration {
  @Bean
  TrafficCounter trafficCounter() {
    return new TrafficCounter(System::nanoTime);
  }

  @Bean
  StatsService statsService(
      TrafficCounter counter,
      StatsStore rows,
      Store store,
      UnsyncedWriter writer,
      WriteQueueStatusReader queue,
      SourceDirectory sources,
      ClusterClock clock) {
    return new StatsService(
        counter,
        rows,
        new LocalStatsStore(store, writer, queue),
        source -> sources.find(source) != null,
        clock,
        System::nanoTime);
  }

  @Bean
  PhasedLifecycle statsLifecycle(StatsService stats) {
    return PhasedLifecycle.of(Phase.STATS, stats::start, stats::stop);
  }

  @Bean
  BackgroundTask statsTask(StatsService stats) {
    return BackgroundTask.polling("stats", StatsService.COLLECT_INTERVAL, stats::step);
  }

  @Bean
  SilenceMonitor silenceMonitor(
      SourceDirectory sources,
      TrafficCounter counter,
      StatsStore rows,
      SilenceMonitor.Listener listener) {
    return new SilenceMonitor(sources, counter, rows, System::nanoTime, listener);
  }

  @Bean
  BackgroundTask silenceTask(SilenceMonitor monitor) {
    // After the join, which brings a cluster's sources and its clock.
    return BackgroundTask.polling(
            "silence",
            SilenceMonitor.INTERVAL,
            () -> {
              monitor.step();
              return false;
            })
        .in(Phase.CLUSTER_TASKS);
  }

  @Bean
  PhasedLifecycle silenceLifecycle(SilenceMonitor monitor) {
    return PhasedLifecycle.of(Phase.STATS, () -> {}, monitor::stop);
  }

  @Bean
  TroubleDetector silenceDetector(SilenceMonitor monitor, WriteQueueStatusReader queue) {
    return new SilenceDetector(monitor::silences, stamp -> queue.clockHistory().instantOf(stamp));
  }

  @Bean
  SecretUsage secretUsage(SourceDirectory sources, StatsStore rows, ClusterClock clock) {
    return new SecretUsage(sources, rows, clock.source());
  }

  @Bean
  BackgroundTask secretUsageTask(SecretUsage usage) {
    // After the join, which brings a cluster's sources.
    return BackgroundTask.polling(
            "secret-usage",
            Duration.ofSeconds(2),
            () -> {
              usage.step();
              return false;
            })
        .in(Phase.CLUSTER_TASKS);
  }

  @Bean
  PhasedLifecycle secretUsageLifecycle(SecretUsage usage) {
    return PhasedLifecycle.of(Phase.STATS, () -> {}, usage::stop);
  }

  @Bean
  BackgroundTask statsExpiryTask(StatsStore rows, ClusterClock clock) {
    var expiry = new StatsExpiry(rows, clock, System::nanoTime);
    // After the join, which sets a cluster's clock.
    return BackgroundTask.paced(
            "stats-expiry",
            StatsExpiry.INTERVAL,
            () ->
                rows.isAvailable() && expiry.run() ? Duration.ofMillis(100) : StatsExpiry.INTERVAL)
        .in(Phase.CLUSTER_TASKS);
  }
}
