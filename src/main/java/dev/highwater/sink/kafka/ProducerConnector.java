package dev.highwater.sink.kafka;

import dev.highwater.sink.SharedConnections;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Opens and closes Kafka producers. Each has one I/O thread for all brokers of its cluster. */
final class ProducerConnector
    implements SharedConnections.Connector<ProducerSpec, KafkaProducer<byte[], byte[]>> {

  /**
   * Uses a platform thread, because the constructor's DNS lookup would pin a virtual thread's
   * carrier.
   */
  @Override
  public KafkaProducer<byte[], byte[]> connect(ProducerSpec cluster) throws Exception {
    BootstrapProbe.check(cluster);
    var opening = new OpenTask(cluster);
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
    OpenTask(ProducerSpec cluster) {
      super(() -> open(cluster));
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

    private static KafkaProducer<byte[], byte[]> open(ProducerSpec cluster) {
      return new KafkaProducer<>(
          cluster.config(), new ByteArraySerializer(), new ByteArraySerializer());
    }
  }
}
