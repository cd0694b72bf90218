package dev.highwater.telemetry;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.expositionformats.generated.Metrics;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.prometheus.PrometheusOutputFormat;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.prometheus.PrometheusScrapeEndpoint;
import org.springframework.http.MediaType;
import org.springframework.mock.http.MockHttpOutputMessage;

class ScrapeWriterTest {
  @ParameterizedTest
  @EnumSource
  void writesTheSameMetricsAsSpringsEndpoint(PrometheusOutputFormat format) throws IOException {
    var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    for (int sink = 0; sink < 250; sink++) {
      Metric.DISPATCH_ATTEMPTS.timer().tag("sink", "s" + sink).register(meters);
    }
    meters.counter("hooks").increment();
    var registry = meters.getPrometheusRegistry();
    var response = new MockHttpOutputMessage();

    new ScrapeWriter(ExpositionFormats.init(), new ScrapeTurns(Duration.ZERO, () -> 0))
        .write(
            new ScrapeWriter.Scrape(format, registry::scrape),
            MediaType.asMediaType(format.getProducedMimeType()),
            response);

    byte[] expected =
        requireNonNull(new PrometheusScrapeEndpoint(registry, null).scrape(format, null).getBody());
    if (format == PrometheusOutputFormat.CONTENT_TYPE_PROTOBUF) {
      assertThat(families(response.getBodyAsBytes())).hasSize(3).isEqualTo(families(expected));
    } else {
      assertThat(response.getBodyAsBytes()).isEqualTo(expected);
    }
  }

  private static List<Object> families(byte[] scrape) throws IOException {
    var in = new ByteArrayInputStream(scrape);
    List<Object> families = new ArrayList<>();
    while (in.available() > 0) {
      families.add(Metrics.MetricFamily.parseDelimitedFrom(in));
    }
    return families;
  }
}
