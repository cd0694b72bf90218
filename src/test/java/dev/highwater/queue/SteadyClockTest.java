package dev.highwater.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
@Tag("fast")
class SteadyClockTest {
  private static final long START = 1_800_000_000_000L;
  private static final long HOUR = 3_600_000;

  private long wall = START;
  private long nanos;
  private long pauseInReading;
  private final SteadyClock clock = start(0);

  private SteadyClock start(long lastAt) {
    return new SteadyClock(this::read, () -> nanos, ClockHistory.NONE, lastAt);
  }

  private Instant read() {
    pass(pauseInReading);
    return Instant.ofEpochMilli(wall);
  }

  private void pass(long millis) {
    wall += millis;
    nanos += TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private long stampAfter(long millis, long step) {
    pass(millis);
    wall += step;
    return clock.millis();
  }

  @Test
  void logsStepsAndCountsOnlyElapsedTime(CapturedOutput log) {
    assertThat(stampAfter(10, 5 * HOUR)).isEqualTo(START + 10);
    assertThat(stampAfter(10, -7 * HOUR)).isEqualTo(START + 20);
    assertThat(stampAfter(HOUR, 0)).isEqualTo(START + 20 + HOUR);
    assertThat(log).contains("stepped forward by PT5H", "stepped back by PT7H");
  }

  @Test
  void pauseOfTheThreadIsNoStep() {
    pauseInReading = HOUR;
    clock.millis();
    pauseInReading = 0;
    assertThat(clock.millis()).isEqualTo(wall);
    assertThat(clock.history()).isEqualTo(ClockHistory.NONE);
  }

  @Test
  void timesKeepTheirPlaceOnBothSidesOfASuspension() {
    long before = stampAfter(10, 0);
    stampAfter(10, HOUR);
    long after = stampAfter(10, 0);

    ClockHistory history = clock.history();
    assertThat(history.timeOf(before)).isEqualTo(START + 10);
    assertThat(history.timeOf(after)).isEqualTo(wall);
    assertThat(history.firstStampFrom(wall)).isEqualTo(after);
    assertThat(history.lastStampUntil(wall)).isEqualTo(after);
    assertThat(history.lastStampUntil(START + HOUR / 2)).isBetween(before, after - 1);
  }

  @Test
  void correctedStepLeavesTrueTimes() {
    long during = stampAfter(10, HOUR);
    long now = stampAfter(10, -HOUR + 300);

    assertThat(now).isEqualTo(wall);
    assertThat(clock.history().timeOf(during)).isEqualTo(START + 10);
    assertThat(clock.history().latestArrival(now)).isEqualTo(START + HOUR + 20);
  }

  @Test
  void aCorrectionWhileStoppedIsNoDowntimeEvenAfterASmallStepForward() {
    var _ = stampAfter(10, -240 * HOUR);
    long last = stampAfter(10, 3_000);
    pass(HOUR);
    wall += 240 * HOUR - 3_000;

    var restarted = new SteadyClock(this::read, () -> nanos, clock.history(), last);

    assertThat(restarted.millis()).isEqualTo(last + HOUR);
  }

  @Test
  void timesThatAnUndoneStepBackRepeatedStayKnown() {
    var _ = stampAfter(10, -HOUR);
    var _ = stampAfter(10, HOUR);

    assertThat(clock.history().steps()).isEmpty();
    assertThat(clock.history().wasRepeated(START - HOUR / 2)).isTrue();
    assertThat(clock.history().wasRepeated(START - 2 * HOUR)).isFalse();
    assertThat(clock.history().wasRepeated(wall)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 48 * HOUR})
  void aStartWithASlowClockLeavesEarlierTimesOnceItIsCorrected(long slowFor) {
    long early = stampAfter(10, 0);
    long last = stampAfter(10, 0);
    pass(HOUR);
    wall -= 100 * HOUR;
    var restarted = new SteadyClock(this::read, () -> nanos, clock.history(), last);
    long during = restarted.millis();
    pass(10 + slowFor);
    wall += 100 * HOUR;
    long now = restarted.millis();

    ClockHistory history = restarted.history();
    assertThat(history.timeOf(early)).isEqualTo(START + 10);
    assertThat(history.timeOf(during)).isBetween(START + 20, wall);
    assertThat(history.timeOf(now)).isEqualTo(wall);
    assertThat(history.firstStampFrom(START + 10)).isEqualTo(early);
  }

  @Test
  void aSlowClockMayBeCorrectedInTwoSteps() {
    long early = stampAfter(10, 0);
    pass(60_000);
    wall -= 100 * HOUR;
    var restarted = start(early);
    for (int hours : List.of(98, 2)) {
      pass(10);
      wall += hours * HOUR;
      var _ = restarted.millis();
    }

    assertThat(restarted.history().timeOf(early)).isEqualTo(START + 10);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 10})
  void aSuspensionDoesNotReverseTheCorrectionOfAFastClock(int hours) {
    stampAfter(10, -8 * HOUR);
    long died = stampAfter(10, 0);
    long time = wall;

    stampAfter(10, hours * HOUR);

    assertThat(clock.history().timeOf(died)).isEqualTo(time);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, HOUR / 4})
  void aStepBackThatIsReversedDaysLaterLeavesEarlierTimes(long suspension) {
    long early = stampAfter(10, 0);
    stampAfter(10, -8 * HOUR);
    stampAfter(10, suspension);

    stampAfter(48 * HOUR, 8 * HOUR + 5_000);

    assertThat(clock.history().timeOf(early)).isEqualTo(START + 10);
  }

  @Test
  void timesRiseWithTimestampsAfterAnySteps() {
    var random = new Random(7);
    List<Long> stamps = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      stamps.add(stampAfter(random.nextLong(40 * HOUR), random.nextLong(-90 * HOUR, 90 * HOUR)));
      stamps.add(stampAfter(random.nextLong(HOUR), 0));

      List<Long> times = stamps.stream().map(clock.history()::timeOf).toList();
      assertThat(times).isSorted().endsWith(wall);
    }
  }

  @Test
  void stepBackPutsNothingInTheFuture() {
    long before = stampAfter(10, 0);
    long now = stampAfter(10, -HOUR);

    assertThat(clock.history().timeOf(before)).isEqualTo(wall);
    assertThat(clock.history().lastStampUntil(wall)).isEqualTo(now);
  }

  @Test
  void clockThatIsPutRightWhileTheNodeIsDownAddsNoDowntime() {
    stampAfter(10, -240 * HOUR);
    long lastAt = stampAfter(48 * HOUR, -HOUR);
    pass(60_000);
    wall += 241 * HOUR;

    var restarted = new SteadyClock(this::read, () -> nanos, clock.history(), lastAt);

    assertThat(restarted.millis()).isEqualTo(lastAt + 60_000).isEqualTo(wall);
  }

  @ParameterizedTest
  @ValueSource(longs = {120_000, HOUR, 100 * HOUR})
  void aCorrectionAddsNoDowntimeIfTheClockWasFastBeforeItsStep(long fastBy) {
    long lastAt = stampAfter(10, -240 * HOUR);
    wall += 240 * HOUR - fastBy;

    var restarted = new SteadyClock(this::read, () -> nanos, clock.history(), lastAt);

    assertThat(restarted.millis()).isEqualTo(lastAt + 1);
    assertThat(restarted.history().timeOf(restarted.millis())).isEqualTo(wall);
  }

  @Test
  void downtimeCountsWhileAStepBackLasts() {
    long lastAt = stampAfter(10, -240 * HOUR);
    pass(HOUR);

    var restarted = new SteadyClock(this::read, () -> nanos, clock.history(), lastAt);

    assertThat(restarted.millis()).isEqualTo(lastAt + HOUR);
  }

  @Test
  void fullHistoryForgetsItsSmallestStep() {
    long early = stampAfter(10, 100 * HOUR);
    for (int i = 0; i < 2 * ClockHistory.MAX_STEPS; i++) {
      stampAfter(10, HOUR);
    }
    assertThat(clock.history().steps()).hasSize(ClockHistory.MAX_STEPS);
    assertThat(clock.history().timeOf(early)).isEqualTo(START + 10 + 100 * HOUR);
    assertThat(clock.history().timeOf(clock.millis())).isEqualTo(wall);
  }

  @Test
  void warnsOfAClockThatIsFarFromTheLastWrite(CapturedOutput log) {
    assertThat(start(START + HOUR).millis()).isEqualTo(START + HOUR + 1);
    assertThat(start(START - 48 * HOUR).millis()).isEqualTo(START);
    assertThat(log).contains("PT1H before the last write", "PT48H after the last write");
  }
}
