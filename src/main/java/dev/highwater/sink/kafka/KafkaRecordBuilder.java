package dev.highwater.sink.kafka;

import dev.highwater.hook.HeaderCharsetConverter;
import dev.highwater.sink.CloudEvent;
import dev.highwater.sink.DeliveryAttempt;
import dev.highwater.sink.SinkFactoryInput;
import java.time.InstantSource;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;

/**
 * Builds an attempt's record according to the CloudEvents Kafka binding, in binary mode. Immutable.
 */
final class KafkaRecordBuilder {
  private static final String ATTRIBUTE_PREFIX = "ce_";
  private static final String CONTENT_TYPE = "content-type";

  /** A generous estimate of a record's framing. */
  private static final int RECORD_OVERHEAD_BYTES = 128;

  private final SinkFactoryInput spec;
  private final KafkaSinkSettings settings;
  private final InstantSource clock;

  KafkaRecordBuilder(SinkFactoryInput spec, KafkaSinkSettings settings, InstantSource clock) {
    this.clock = clock;
    this.spec = spec;
    this.settings = settings;
  }

  /**
   * Builds a record without copying the body. Its timestamp is the send time: with the receive
   * time, topic retention could delete a delayed hook at once.
   */
  ProducerRecord<byte[], byte[]> build(DeliveryAttempt attempt) {
    CloudEvent event = CloudEvent.of(spec, attempt);
    byte[] key = settings.key().of(spec, attempt.untransformed());
    // The producer's own clock tells no date.
    var record =
        new ProducerRecord<byte[], byte[]>(
            settings.topic(), null, clock.millis(), key, event.body());
    Headers headers = record.headers();
    event.attributes().forEach((name, value) -> put(headers, ATTRIBUTE_PREFIX + name, value));
    if (event.contentType() != null) {
      put(headers, CONTENT_TYPE, event.contentType());
    }
    event.headers().forEach((name, value) -> put(headers, name, value));
    event.trace().forEach((name, value) -> put(headers, name, value));
    return record;
  }

  /** Estimates the bytes that the record occupies in the producer's buffer. */
  static long size(ProducerRecord<byte[], byte[]> record) {
    long size = (long) RECORD_OVERHEAD_BYTES + length(record.key()) + length(record.value());
    for (Header header : record.headers()) {
      size += header.key().length() + length(header.value()) + Long.BYTES;
    }
    return size;
  }

  private static int length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }

  private static void put(Headers headers, String name, String value) {
    headers.add(name, HeaderCharsetConverter.bytes(value));
  }
}
