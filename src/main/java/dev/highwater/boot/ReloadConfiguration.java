package dev.highwater.boot;

import dev.highwater.cluster.ClusterProperties;
import dev.highwater.config.WatchedFiles;
import dev.highwater.config.reload.ReloadProperties;
import dev.highwater.config.reload.ReloadService;
import dev.highwater.dispatch.Dispatcher;
import dev.highwater.notification.NotificationService;
import dev.highwater.operator.security.StaticTokenVerifier;
import dev.highwater.retention.objectstore.CheckOnlyModeMarker;
import dev.highwater.source.ProviderClientFactory;
import dev.highwater.source.config.ConfiguredSources;
import dev.highwater.source.registry.ConfiguredSourceReloader;
import dev.highwater.task.BackgroundTask;
import dev.highwater.task.TaskStatus;
import java.time.InstantSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** Wires the reloading of settings files. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ReloadProperties.class)
class ReloadConfiguration {
  static String nodeName(Environment environment) {
    return ClusterProperties.labelOrHostName(environment.getProperty(FixedNodeName.KEY));
  }

  @Bean
  ReloadService reloads(
      ReloadProperties properties,
      ConfigurableEnvironment environment,
      WatchedFiles files,
      ProviderClientFactory calls,
      ConfiguredSources running,
      ConfiguredSourceReloader sources,
      EgressRules egress,
      Dispatcher dispatcher,
      NotificationService notifications,
      StaticTokenVerifier tokens,
      InstantSource wallClock) {
    var target =
        new NodeReloadTarget(
            environment, calls, running, sources, egress, dispatcher, notifications, tokens);
    return new ReloadService(
        nodeName(environment), properties, environment, files, target, wallClock);
  }

  @Bean
  BackgroundTask reloadTask(
      ReloadProperties properties,
      ReloadService reloads,
      ObjectProvider<CheckOnlyModeMarker> checkOnly) {
    return BackgroundTask.periodic("reload", properties.interval(), reloads::poll)
        .onlyIf(() -> reloads.status().watching() && checkOnly.getIfAvailable() == null);
  }

  @Bean
  BackgroundTask sslBundleTask(SslProperties ssl, DefaultSslBundleRegistry registry) {
    var check = new SslBundleCheck(ssl.getBundle(), registry);
    return BackgroundTask.periodic("ssl-bundles", TaskStatus.MAX_RETRY_DELAY, check)
        .onlyIf(check::isNeeded);
  }
}
