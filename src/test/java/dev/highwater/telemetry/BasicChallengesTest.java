package dev.highwater.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class BasicChallengesTest {

  private long nanos;
  private final BasicChallenges challenges = new BasicChallenges(() -> nanos);

  @Test
  void onlyAChallengeWhoseRequestDoesNotReturnBecomesARejection() {
    challenges.sent("/a", new byte[] {1});
    challenges.sent("/a", new byte[] {2});
    challenges.sent("/a", new byte[0]);
    challenges.sent("/a?id=1", new byte[0]);
    challenges.answer("/a", new byte[] {1});
    challenges.answer("/a", new byte[] {3});
    challenges.answer("/a", new byte[] {4});
    assertThat(challenges.rejectionsAmong(4)).isZero();

    nanos += BasicChallenges.MAX_WAIT.toNanos();

    assertThat(challenges.rejectionsAmong(4)).isEqualTo(2);
  }

  @Test
  void aChallengeThatIsNotCountedYetTakesNoRejectionBack() {
    assertThat(challenges.rejectionsAmong(1)).isOne();
    challenges.sent("/a", new byte[0]);
    assertThat(challenges.rejectionsAmong(1)).isOne();
  }

  @Test
  void challengesBeyondTheBoundCountAtOnce() {
    for (int i = 0; i <= BasicChallenges.MAX_OPEN; i++) {
      challenges.sent("/a", new byte[0]);
    }
    assertThat(challenges.rejectionsAmong(BasicChallenges.MAX_OPEN + 1)).isOne();
  }
}
