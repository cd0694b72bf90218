package dev.highwater.telemetry;

import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.prometheus.PrometheusOutputFormat;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.HttpOutputMessage;
import org.springframework.http.MediaType;
import org.springframework.http.converter.AbstractHttpMessageConverter;

/** Streams a scrape to the response. Thread-safe: each scrape belongs to its request thread. */
final class ScrapeWriter extends AbstractHttpMessageConverter<ScrapeWriter.Scrape> {
  private static final int HISTOGRAMS_PER_SLICE = 100;

  /** A requested scrape. Its snapshot is large, so it is not taken before the scrape's turn. */
  record Scrape(PrometheusOutputFormat format, Supplier<MetricSnapshots> snapshot) {}

  private final ExpositionFormats formats;
  private final ScrapeTurns turns;

  ScrapeWriter(ExpositionFormats formats, ScrapeTurns turns) {
    super(MediaType.ALL);
    this.formats = formats;
    this.turns = turns;
  }

  @Override
  protected boolean supports(Class<?> type) {
    return type == Scrape.class;
  }

  @Override
  protected Scrape readInternal(Class<? extends Scrape> type, HttpInputMessage request) {
    throw new UnsupportedOperationException("no route takes a scrape as its body");
  }

  @Override
  protected void writeInternal(Scrape scrape, HttpOutputMessage response) throws IOException {
    turns.inTurn(response, out -> write(scrape.format(), scrape.snapshot().get(), out));
  }

  private void write(PrometheusOutputFormat format, MetricSnapshots metrics, OutputStream out)
      throws IOException {
    switch (format) {
      case CONTENT_TYPE_004 -> formats.getPrometheusTextFormatWriter().write(out, metrics);
      case CONTENT_TYPE_OPENMETRICS_100 ->
          formats.getOpenMetricsTextFormatWriter().write(out, metrics);
      case CONTENT_TYPE_PROTOBUF -> {
        for (MetricSnapshot family : metrics) {
          if (family instanceof HistogramSnapshot histograms) {
            writeInSlices(histograms, out);
          } else {
            formats.getPrometheusProtobufWriter().write(out, MetricSnapshots.of(family));
          }
        }
      }
    }
  }

  /**
   * The protobuf writer creates an object for every bucket of a family before it writes any, which
   * takes several times the encoded size. Protobuf merges concatenated messages, so slices that
   * follow one length are read as one family.
   */
  private void writeInSlices(HistogramSnapshot family, OutputStream out) throws IOException {
    var all = family.getDataPoints();
    List<byte[]> slices = new ArrayList<>();
    for (int from = 0; from < all.size(); from += HISTOGRAMS_PER_SLICE) {
      var points = all.subList(from, Math.min(all.size(), from + HISTOGRAMS_PER_SLICE));
      var slice = new HistogramSnapshot(family.isGaugeHistogram(), family.getMetadata(), points);
      var encoded = new ByteArrayOutputStream();
      formats.getPrometheusProtobufWriter().write(encoded, MetricSnapshots.of(slice));
      slices.add(withoutLength(encoded.toByteArray()));
    }
    if (!slices.isEmpty()) {
      writeLength(slices.stream().mapToInt(slice -> slice.length).sum(), out);
    }
    for (byte[] slice : slices) {
      out.write(slice);
    }
  }

  /** A length is a varint: seven bits in each byte, and the high bit set in all but the last. */
  private static void writeLength(int length, OutputStream out) throws IOException {
    int rest = length;
    for (; rest > 0x7f; rest >>>= 7) {
      out.write(rest | 0x80);
    }
    out.write(rest);
  }

  private static byte[] withoutLength(byte[] message) {
    int last = 0;
    while ((message[last] & 0x80) != 0) {
      last++;
    }
    return Arrays.copyOfRange(message, last + 1, message.length);
  }
}
