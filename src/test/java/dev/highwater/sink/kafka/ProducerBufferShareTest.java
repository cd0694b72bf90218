package dev.highwater.sink.kafka;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("fast")
class ProducerBufferShareTest {
  private static final int KIB = 1024;
  private static final int BUFFER = 32 * KIB * KIB;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "small records share batches, 64, 1, 1, 4096",
    "a record above half a batch takes one, 64, 33, 1, 128",
    "each of many partitions may have a batch, 64, 1, 256, 128",
    "a record above a batch counts by its size, 64, 512, 1, 16",
    "sixteen fit whatever the batch size, 4096, 1, 256, 16",
    "one larger than the share goes alone, 64, 20000, 1, 1"
  })
  void admitsWhatFitsAQuarterOfTheBuffer(
      String name, int batchKib, long recordKib, int partitions, int expected) throws Exception {
    var share = new ProducerBufferShare(BUFFER, batchKib * KIB);
    int admitted = 0;
    while (share.reserve(recordKib * KIB, partitions, 0) != null) {
      admitted++;
    }
    assertThat(admitted).isEqualTo(expected);
  }

  @Test
  void releasingTwiceDoesNotEnlargeTheShare() throws Exception {
    var share = new ProducerBufferShare(BUFFER, 64 * KIB);
    Runnable release = requireNonNull(share.reserve(BUFFER, 1, 0));
    release.run();
    release.run();

    assertThat(share.reserve(BUFFER, 1, 0)).isNotNull();
    assertThat(share.reserve(1, 1, 0)).isNull();
  }

  @Test
  void eachPartitionsFirstRecordLeavesAWholeBatchInThePool() throws Exception {
    var share = new ProducerBufferShare(BUFFER, 1024 * KIB);

    assertThat(share.reserve(KIB, 1, 0)).isNotNull();
    assertThat(share.pooledBytes(KIB, 1)).isEqualTo(1024 * KIB);
    assertThat(share.reserve(KIB, 1, 0)).isNotNull();
    assertThat(share.pooledBytes(KIB, 1)).isEqualTo(2 * KIB);
    assertThat(share.pooledBytes(2048 * KIB, 1)).isZero();
  }

  @Test
  void onlyALargeRecordWithoutTlsLeavesDirectBuffers() {
    assertThat(ProducerBufferShare.directBytes(2048 * KIB, false)).isGreaterThan(2048 * KIB);
    assertThat(ProducerBufferShare.directBytes(2048 * KIB, true)).isZero();
    assertThat(ProducerBufferShare.directBytes(KIB, false)).isZero();
  }
}
