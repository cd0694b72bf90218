package dev.highwater.hook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("fast")
class StateVersionTest {

  private static StateVersion version(String text) {
    return Objects.requireNonNull(StateVersion.parse(text), text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          9                              | 10
          -2                             | -1
          9007199254740992               | 9007199254740993
          123456789012345678901234567890 | 123456789012345678901234567891
          1.09                           | 1.1
          1700000000.000001              | 1700000000.000002
          999                            | 1e3
          2024-03-01T12:00:00+02:00      | 2024-03-01T11:00:00Z
          2024-03-01T12:00:00Z           | 2024-03-01T12:00:00.1Z
          2024-03-01T12:00:00.09Z        | 2024-03-01T12:00:00.1Z
          2024-03-01T12:00:00.1234567891Z| 2024-03-01T12:00:00.1234567892Z
          2016-12-31T23:59:59.9Z         | 2016-12-31T23:59:60Z
          2024-03-01                     | 2024-03-01T00:00:01Z
          """)
  void firstIsOlder(String older, String newer) {
    assertThat(version(older).isOlderThan(version(newer))).isTrue();
    assertThat(version(newer).isOlderThan(version(older))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2024-03-01t12:00:00z",
        "2024-03-01T12:00:00.000Z",
        "2024-03-01T12:00:00,0Z",
        "2024-03-01T12:00Z",
        "2024-03-01T12:00:00",
        "2024-03-01 12:00:00",
        "2024-03-01 12:00:00 UTC",
        "2024-03-01 14:00:00+02",
        "2024-03-01T06:30:00-0530",
        "2024-03-01 13:00:00 +0100 CET",
        "2024/03/01 13:00:00 +0100",
        "2024-03-01T13:00:00+01:00[Europe/Berlin]",
        "2024-03-01T07:00:00[America/New_York]",
        "2024-03-01T12:00:00Z[America/New_York]",
        "20240301T120000Z",
        "Fri, 01 Mar 2024 12:00:00 GMT",
        "Fri, 01 Mar 24 12:00:00 +0000",
        "Fri, 1 Mar 2024 13:00:00 +0100"
      })
  void spellingsOfOneTimeAreEqual(String text) {
    assertThat(version(text).isTime()).isTrue();
    assertThat(version(text).value()).isEqualByComparingTo("1709294400");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "v2",
        "1.2.3",
        "NaN",
        "1e999",
        "00001E10",
        "2024-02-30",
        "2024-03-01T12:00:00+99:00",
        "03/01/2024"
      })
  void otherTextIsUnreadable(String text) {
    assertThat(StateVersion.parse(text)).isNull();
  }

  @Test
  void lengthIsBounded() {
    assertThat(StateVersion.parse("1".repeat(StateVersion.MAX_LENGTH))).isNotNull();
    assertThat(StateVersion.parse("1".repeat(StateVersion.MAX_LENGTH + 1))).isNull();
  }

  @Test
  void numberAndTimeAreNotComparable() {
    assertThat(version("1").isOlderThan(version("2024-03-01"))).isFalse();
    assertThat(version("2024-03-01").isAtLeast(version("1"))).isFalse();
  }

  @Test
  void aTwoDigitYearFromFiftyIsInTheLastCentury() {
    assertThat(version("Thu, 01 Jan 70 00:00:01 GMT").value()).isEqualByComparingTo("1");
  }
}
