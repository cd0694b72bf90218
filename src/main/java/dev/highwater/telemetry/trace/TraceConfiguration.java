package dev.highwater.telemetry.trace;

import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.net.URI;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Validates the trace settings, and wires tracing if a collector is configured. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(TraceProperties.class)
class TraceConfiguration {

  /** Nested, so that no OpenTelemetry class is loaded without a collector. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnProperty("highwater.traces.endpoint")
  static class ExportConfiguration {
    /** Each takes a few hundred bytes. Further spans are dropped. */
    private static final int MAX_QUEUED_SPANS = 4_096;

    /** The tracer shuts it down, after the last export. */
    @Bean(destroyMethod = "")
    OutageReportingSpanExporter traceExporter(TraceProperties properties) {
      String authority = URI.create(Objects.requireNonNull(properties.endpoint())).getAuthority();
      return new OutageReportingSpanExporter(new CollectorSpanExporter(properties), authority);
    }

    @Bean
    OpenTelemetryIntakeTracer traces(
        TraceProperties properties, OutageReportingSpanExporter exporter) {
      var provider =
          SdkTracerProvider.builder()
              .setSampler(Sampler.alwaysOn()) // hooks are sampled before a span is created
              .setResource(resource())
              .addSpanProcessor(
                  BatchSpanProcessor.builder(exporter).setMaxQueueSize(MAX_QUEUED_SPANS).build())
              .build();
      return new OpenTelemetryIntakeTracer(
          provider, properties.share(), () -> ThreadLocalRandom.current().nextDouble());
    }

    private static Resource resource() {
      String version = OpenTelemetryIntakeTracer.class.getPackage().getImplementationVersion();
      return Resource.getDefault().toBuilder()
          .put("service.name", "highwater")
          .put("service.version", version == null ? "dev" : version)
          .build();
    }
  }
}
