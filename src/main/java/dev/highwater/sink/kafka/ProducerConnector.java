package dev.highwater.sink.kafka;

import dev.highwater.sink.SharedConnections;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.internals.ProducerInterceptors;
import org.apache.kafka.clients.producer.internals.ProducerMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Time;

/** Opens and closes Kafka producers. Each has one I/O thread for all brokers of its cluster. */
final class ProducerConnector
    implements SharedConnections.Connector<ProducerSpec, KafkaProducer<byte[], byte[]>> {

  /**
   * Uses a platform thread, because the constructor's DNS lookup would pin a virtual thread's
   * carrier.
   */
  @Override
  public KafkaProducer<byte[], byte[]> connect(ProducerSpec cluster) throws Exception {
    var opening = new OpenTask(cluster, BootstrapProbe.check(cluster));
    Thread.ofPlatform().daemon().name("highwater-kafka-open").start(opening);
    try {
      return opening.get();
    } catch (InterruptedException e) {
      opening.abandon();
      throw e;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  /** A broken producer throws on use and is discarded then. */
  @Override
  public boolean isOpen(KafkaProducer<byte[], byte[]> producer) {
    return true;
  }

  /** Does not flush: buffered records belong to attempts that have ended. */
  @Override
  public void close(KafkaProducer<byte[], byte[]> producer) {
    producer.close(Duration.ZERO);
  }

  /** Opens a producer, and closes it if the caller has stopped waiting. */
  private static final class OpenTask extends FutureTask<KafkaProducer<byte[], byte[]>> {
    OpenTask(ProducerSpec cluster, List<String> servers) {
      super(() -> open(cluster, servers));
    }

    /** A DNS lookup cannot be interrupted, so the producer is closed when it arrives. */
    void abandon() {
      if (!cancel(false) && state() == State.SUCCESS) {
        resultNow().close(Duration.ZERO);
      }
    }

    @Override
    protected void set(KafkaProducer<byte[], byte[]> producer) {
      super.set(producer);
      if (isCancelled()) {
        producer.close(Duration.ZERO);
      }
    }

    /** Does what the public constructor does, except that that one takes no clock. */
    @SuppressWarnings("unchecked")
    private static KafkaProducer<byte[], byte[]> open(ProducerSpec cluster, List<String> servers)
        throws Exception {
      Map<String, Object> config = new HashMap<>(cluster.config());
      config.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
      config.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
      config.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
      var constructor =
          KafkaProducer.class.getDeclaredConstructor(
              ProducerConfig.class,
              Serializer.class,
              Serializer.class,
              ProducerMetadata.class,
              KafkaClient.class,
              ProducerInterceptors.class,
              ApiVersions.class,
              Time.class);
      constructor.setAccessible(true);
      try {
        return constructor.newInstance(
            new ProducerConfig(config),
            new ByteArraySerializer(),
            new ByteArraySerializer(),
            null,
            null,
            null,
            new ApiVersions(),
            new MonotonicTime());
      } catch (InvocationTargetException e) {
        throw e.getCause() instanceof Exception cause ? cause : e;
      }
    }
  }
}
