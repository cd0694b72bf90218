package dev.highwater.ingest;

import dev.highwater.hook.BasePath;
import dev.highwater.hook.ClusterClock;
import dev.highwater.ingest.claim.ClaimCheckReader;
import dev.highwater.ingest.rejection.RejectionLog;
import dev.highwater.ingest.tomcat.ConnectionDrainer;
import dev.highwater.ingest.tomcat.KeepAliveShutdownFlag;
import dev.highwater.ingest.tomcat.PublicPortCustomizer;
import dev.highwater.queue.HookSubmitter;
import dev.highwater.queue.QueueProperties;
import dev.highwater.queue.admission.IntakeLimiter;
import dev.highwater.queue.rows.SinkIds;
import dev.highwater.source.CatchUrlDirectory;
import dev.highwater.source.HeapBodyLimit;
import dev.highwater.source.LiveMemberCount;
import dev.highwater.source.SecretObserver;
import dev.highwater.source.SourceDirectory;
import dev.highwater.source.TenantLimitResolver;
import java.time.Duration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.web.filter.RequestContextFilter;

/**
 * Wires the ingest module. Requires a source directory, the queue, the clocks, the member count and
 * a claim reader; an {@link IngestObserver} is optional.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(IntakeProperties.class)
@Import(HookController.class)
class IngestConfiguration {
  /** A slower consumer resumes with a Range request. */
  private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(5);

  @Bean
  PublicPortCustomizer publicPort(
      IntakeProperties properties,
      KeepAliveShutdownFlag shutdownFlag,
      @Lazy IngestObserver observer,
      @Lazy ServerRefusals refusals) {
    // Lazy, because the web server is created before the beans that the observer needs.
    return new PublicPortCustomizer(properties, shutdownFlag, observer, refusals);
  }

  /** Disables the filter that Spring would otherwise run for every hook. */
  @Bean
  FilterRegistrationBean<RequestContextFilter> noRequestContext() {
    var none = new FilterRegistrationBean<>(new RequestContextFilter());
    none.setEnabled(false);
    return none;
  }

  @Bean
  KeepAliveShutdownFlag shutdownFlag() {
    return new KeepAliveShutdownFlag();
  }

  @Bean
  ConnectionDrainer connectionDrainer(PublicPortCustomizer port, IntakeProperties properties) {
    return new ConnectionDrainer(port, properties.shutdownTimeout());
  }

  @Bean
  @Fallback
  StallMeter stallMeter() {
    return new StallMeter().start();
  }

  @Bean
  IngestPipeline ingestPipeline(
      IntakeProperties properties,
      StallMeter stalls,
      IntakeLimiter intakeLimiter,
      HookSubmitter intake,
      SinkIds sinkIds,
      RateLimiter limiter,
      IngestObserver observer,
      SecretObserver secrets,
      IntakeTracer tracer,
      ClusterClock clock,
      QueueProperties queue) {
    return new IngestPipeline(
        intakeLimiter,
        intake,
        new VerdictHandler(
            intake, sinkIds, limiter, observer, secrets, tracer, clock, queue.commitDeadline()),
        new BodyReader(
            properties.bodyTimeout(), properties.effectiveReadTimeout(), stalls::stalledNanos),
        HeapBodyLimit.PROCESS,
        new ClientAddressResolver(properties.trustedRanges()),
        observer,
        queue.commitDeadline());
  }

  @Bean
  @Fallback
  RateLimiter rateLimiter(TenantLimitResolver limits, LiveMemberCount members) {
    return new RateLimiter(System::nanoTime, limits, members);
  }

  @Bean
  @Fallback
  TenantLimitResolver configuredLimits() {
    return TenantLimitResolver.CONFIGURED;
  }

  @Bean
  HookRouteResolver hookRouteResolver(CatchUrlDirectory catchUrls) {
    return new HookRouteResolver(catchUrls);
  }

  @Bean
  @Fallback
  CatchUrlDirectory noCatchUrls() {
    return CatchUrlDirectory.NONE;
  }

  @Bean
  RejectionLog rejectionLog(ClusterClock clock) {
    return new RejectionLog(clock.source());
  }

  @Bean
  RejectionRecorder rejectionRecorder(RejectionLog log, IntakeProperties properties) {
    return new RejectionRecorder(log, new ClientAddressResolver(properties.trustedRanges()));
  }

  @Bean
  HookRefusalRecorder hookRefusalRecorder(
      SourceDirectory sources,
      RejectionRecorder rejections,
      ArrivalObserver arrivals,
      IngestObserver observer) {
    return new HookRefusalRecorder(sources, rejections, arrivals, observer);
  }

  @Bean
  HookIdGenerator hookIdGenerator() {
    return new HookIdGenerator();
  }

  @Bean
  @Fallback
  ClaimDownloadHandler claimDownloads(ClaimCheckReader bodies, IngestObserver observer) {
    return new ClaimDownloadHandler(bodies, observer, DOWNLOAD_TIMEOUT);
  }

  @Bean
  ServerRefusals serverRefusals(
      Environment environment,
      HookRouteResolver routes,
      SourceDirectory sources,
      RejectionRecorder rejections,
      ArrivalObserver arrivals,
      IngestObserver observer) {
    return new ServerRefusalRecorder(
        BasePath.of(environment::getProperty), routes, sources, rejections, arrivals, observer);
  }

  @Bean
  HookHandlerMapping hookHandlerMapping(HookController hooks, Environment environment) {
    return new HookHandlerMapping(hooks, BasePath.of(environment::getProperty));
  }

  @Bean
  PublicHandlerMapping publicHandlerMapping(
      ClaimDownloadHandler claims, ServerRefusals refusals, IngestObserver observer) {
    return new PublicHandlerMapping(claims, new NotFoundHandler(refusals, observer));
  }

  @Bean
  @Fallback
  IngestObserver noIngestObserver() {
    return IngestObserver.NONE;
  }

  @Bean
  @Fallback
  ArrivalObserver noArrivalObserver() {
    return (_, _, _) -> {};
  }

  @Bean
  @Fallback
  SecretObserver noSecretObserver() {
    return (_, _) -> {};
  }

  @Bean
  @Fallback
  IntakeTracer noHookTracer() {
    return IntakeTracer.NONE;
  }
}
