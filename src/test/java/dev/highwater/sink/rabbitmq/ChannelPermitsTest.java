package dev.highwater.sink.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class ChannelPermitsTest {

  @Test
  void aLearnedLimitGivesWayToTheNegotiatedOne() throws InterruptedException {
    var alone = new TestSink("alone", false);
    var now = new AtomicLong();
    var permits = new ChannelPermits(2, 1, now::get);
    assertThat(permits.tryAcquire(alone, 0)).isTrue();
    now.set(ChannelPermits.LEARNED_LIMIT_LIFETIME.toNanos() - 1);
    assertThat(permits.tryAcquire(alone, 0)).isFalse();

    now.incrementAndGet();

    assertThat(permits.tryAcquire(alone, 0)).isTrue();
    assertThat(permits.tryAcquire(alone, 0)).isFalse();
    assertThat(permits.limit()).isEqualTo(2);
  }

  @Test
  void sinksThatKeepTheirChannelsLeaveSomeToOthers() throws InterruptedException {
    var permits = new ChannelPermits(8, 0, () -> 0);

    assertThat(takeAll(permits, "stuck")).isEqualTo(4);
    assertThat(takeAll(permits, "also stuck")).isEqualTo(2);
    assertThat(takeAll(permits, "healthy")).isOne();
    permits.release(new TestSink("healthy", true));
    assertThat(takeAll(permits, "stuck")).isZero();
    assertThat(takeAll(permits, "healthy")).isOne();
  }

  @Test
  void anInterruptedAttemptKeepsNoChannel() throws InterruptedException {
    var permits = new ChannelPermits(1, 0, () -> 0);
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> takeAll(permits, "one")).isInstanceOf(InterruptedException.class);
    assertThat(takeAll(permits, "one")).isOne();
  }

  private static int takeAll(ChannelPermits permits, String sink) throws InterruptedException {
    int taken = 0;
    while (permits.tryAcquire(new TestSink(sink, true), 0)) {
      taken++;
    }
    return taken;
  }

  private record TestSink(String name, boolean sharesConnection) implements ChannelPermits.Holder {}
}
