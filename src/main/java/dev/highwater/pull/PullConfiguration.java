package dev.highwater.pull;

import dev.highwater.dispatch.Dispatcher;
import dev.highwater.dispatch.PullSinks;
import dev.highwater.ingest.tomcat.PublicPortCustomizer;
import dev.highwater.queue.admission.MultiTenantFlag;
import dev.highwater.source.SourceDirectory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires the pull routes. Each WAL mode supplies the {@link LeaseBoard}. */
@Configuration(proxyBeanMethods = false)
class PullConfiguration {
  @Bean
  OfferSignals offerSignals() {
    return new OfferSignals();
  }

  @Bean
  PullSinks pullSinks(Dispatcher dispatcher) {
    return dispatcher.pullSinks();
  }

  @Bean
  PullCallCounts pullCallCounts() {
    return new PullCallCounts();
  }

  @Bean
  LeaseWaiter leaseWaiter(
      LeaseBoard board, OfferSignals signals, PublicPortCustomizer port, MultiTenantFlag tenancy) {
    return new LeaseWaiter(board, signals, port::maxConnections, tenancy);
  }

  @Bean
  PullHandlerMapping pullHandlerMapping(
      PullSinks sinks,
      LeaseBoard board,
      LeaseWaiter waiter,
      SourceDirectory sources,
      PullCallCounts counts) {
    return new PullHandlerMapping(
        new PullHandler(sinks, sources, board, waiter, new PullItemLoader(board, sources), counts));
  }
}
