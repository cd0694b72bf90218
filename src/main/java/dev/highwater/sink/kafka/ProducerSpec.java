package dev.highwater.sink.kafka;

import dev.highwater.sink.AttemptTimeout;
import dev.highwater.sink.MessageClass;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.jspecify.annotations.Nullable;
import org.springframework.util.unit.DataSize;

/**
 * The configuration of a producer. Sinks with equal ones share it.
 *
 * <p>An attempt has half its timeout to open the producer and fetch topic metadata, or it sends
 * nothing. The client then expires the record after two fifths of the timeout. A timed-out attempt
 * thus leaves nothing buffered; only a record already on the wire may still arrive.
 *
 * <p>Larger records get producers of their own. The client's timeouts are the same for all its
 * records, so these allow for the largest one that they can be given.
 *
 * @param timeout for one attempt
 * @param buffer memory for records in flight, and the maximum record size
 * @param properties additional client properties
 * @param records which records it sends
 * @param hasKeys whether they have keys. A compacted topic refuses a whole batch for one without
 */
record ProducerSpec(
    List<String> bootstrapServers,
    Duration timeout,
    ProducerCompression compression,
    DataSize buffer,
    @Nullable KafkaTlsFiles tls,
    @Nullable KafkaLogin login,
    Map<String, String> properties,
    MessageClass records,
    boolean hasKeys) {

  ProducerSpec forRecords(MessageClass others, boolean withKeys) {
    return new ProducerSpec(
        bootstrapServers, timeout, compression, buffer, tls, login, properties, others, withKeys);
  }

  /** The longest attempt. */
  Duration attemptTimeout() {
    return timeout.plusMillis(sendMillis() - twoFifths());
  }

  private int sendMillis() {
    if (records == MessageClass.SMALL) {
      return twoFifths();
    }
    long maxBytes =
        records == MessageClass.MEDIUM ? MessageClass.MAX_MEDIUM_BYTES : buffer.toBytes();
    return Math.toIntExact(AttemptTimeout.forSize(timeout, maxBytes).toMillis());
  }

  /** The time an attempt has before it must pass its record to the producer. */
  Duration prepareTimeout() {
    return timeout.dividedBy(2);
  }

  /**
   * Five batches per broker are in flight, so the client's default of 16 KiB would cap a partition
   * at about fifty small hooks per round trip.
   */
  int batchBytes() {
    String chosen = properties.get(ProducerConfig.BATCH_SIZE_CONFIG);
    return chosen != null
        ? Integer.parseInt(chosen.trim())
        : Math.clamp(buffer.toBytes() / 512, 16 * 1024, 64 * 1024);
  }

  /** The client's properties, with secrets wrapped in its {@code Password} type. */
  Map<String, Object> config() {
    Map<String, Object> config = new HashMap<>();
    config.put(ProducerConfig.CLIENT_ID_CONFIG, "highwater");
    config.put(
        ProducerConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG,
        fractionOfTimeout(5, Duration.ofSeconds(10)));
    config.put(ProducerConfig.BATCH_SIZE_CONFIG, batchBytes());
    config.putAll(properties);
    config.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
    // Delivered means that all in-sync replicas have the record; client retries add no duplicates.
    config.put(ProducerConfig.ACKS_CONFIG, "all");
    config.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
    config.put(ProducerConfig.LINGER_MS_CONFIG, 0);
    config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, twoFifths());
    config.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, sendMillis());
    // A request that times out starts again from its first byte, so only small ones get a second
    // try.
    config.put(
        ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG,
        records == MessageClass.SMALL ? fractionOfTimeout(5, timeout) : sendMillis());
    config.put(ProducerConfig.BUFFER_MEMORY_CONFIG, buffer.toBytes());
    config.putIfAbsent(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, Math.toIntExact(buffer.toBytes()));
    config.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, compression.configValue());
    // Client metrics are unused, and no telemetry is pushed to brokers.
    config.put(ProducerConfig.METRIC_REPORTER_CLASSES_CONFIG, List.of());
    config.put(ProducerConfig.ENABLE_METRICS_PUSH_CONFIG, false);
    config.put(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, protocol());
    putTls(config);
    if (login != null) {
      login.addTo(config);
    }
    return config;
  }

  private String protocol() {
    return (login == null ? "" : "SASL_") + (tls != null ? "SSL" : "PLAINTEXT");
  }

  private void putTls(Map<String, Object> config) {
    if (tls == null) {
      return;
    }
    if (tls.caFile() != null) {
      config.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, "PEM");
      config.put(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG, tls.caFile());
    }
    if (tls.certificateFile() != null) {
      config.put(SslConfigs.SSL_KEYSTORE_TYPE_CONFIG, "PEM");
      config.put(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG, tls.certificateFile());
    }
    if (tls.certificatePassword() != null) {
      config.put(SslConfigs.SSL_KEY_PASSWORD_CONFIG, new Password(tls.certificatePassword()));
    }
  }

  private int twoFifths() {
    return Math.toIntExact(timeout.multipliedBy(2).dividedBy(5).toMillis());
  }

  private int fractionOfTimeout(int divisor, Duration max) {
    Duration fractionOfTimeout = timeout.dividedBy(divisor);
    return Math.toIntExact(
        (fractionOfTimeout.compareTo(max) < 0 ? fractionOfTimeout : max).toMillis());
  }

  /** Omits secrets. */
  @Override
  public String toString() {
    return "cluster at " + bootstrapServers;
  }
}
