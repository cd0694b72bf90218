package dev.highwater.retention;

import dev.highwater.queue.BackgroundTaskLifecycle;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.queue.WriterService;
import dev.highwater.queue.command.ErasureDispatchLock;
import dev.highwater.queue.command.RedeliveryRetentionGuard;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreService;
import dev.highwater.store.StoreSettings;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires retention and the erasure clean-up. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({RetentionProperties.class, ErasureProperties.class})
class RetentionConfiguration {

  @Bean
  RetentionSweeper retention(
      RetentionProperties settings,
      Store store,
      WriteQueueStatusReader queue,
      WriterService writer,
      RedeliveryRetentionGuard obligations,
      UnarchivedHookGuard archive) {
    return new RetentionSweeper(settings, store, queue, writer, obligations, archive);
  }

  @Bean
  BackgroundTaskLifecycle retentionLifecycle(RetentionSweeper retention) {
    return new BackgroundTaskLifecycle(retention::start, retention::stop, retention::isRunning);
  }

  @Bean
  ErasedDataCompactor erasureCleanup(
      ErasureProperties settings,
      StoreService store,
      WriteQueueStatusReader queue,
      WriterService writer,
      ErasureDispatchLock erasures)
      throws StoreException {
    return new ErasedDataCompactor(settings, store, queue, writer, erasures, queue::stamp);
  }

  @Bean
  BackgroundTaskLifecycle reencryptionLifecycle(
      StoreService store,
      StoreSettings settings,
      WriteQueueStatusReader queue,
      WriterService writer) {
    var task = new StoreReencryptor(store, settings, queue, writer);
    return new BackgroundTaskLifecycle(task::start, task::stop, task::isRunning);
  }

  @Bean
  BackgroundTaskLifecycle erasureCleanupLifecycle(ErasedDataCompactor cleanup) {
    return new BackgroundTaskLifecycle(cleanup::start, cleanup::stop, cleanup::isRunning);
  }
}
