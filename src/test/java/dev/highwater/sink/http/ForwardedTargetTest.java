package dev.highwater.sink.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("fast")
class ForwardedTargetTest {
  @ParameterizedTest
  @CsvSource({
    "KEY=x&a=1,key=1&a=1",
    "%4Bey=x,key=1",
    "a=1;Key=x&b=2,key=1&b=2",
    ";key,key=1",
    "key[]=x&key%5Ba%5D=y&+key=z,key=1",
    "a=1;b=2&keys=3,key=1&a=1;b=2&keys=3"
  })
  void senderCannotRepeatTheSinksParameters(String sent, String merged) {
    assertThat(ForwardedTarget.merge("key=1", sent)).isEqualTo(merged);
  }
}
