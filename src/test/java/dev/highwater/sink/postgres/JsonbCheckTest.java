package dev.highwater.sink.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.cluster.TestDatabase;
import dev.highwater.cluster.TestPostgres;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class JsonbCheckTest {
  private static final List<String> SEEDS =
      List.of(
          "{\"a\":[1,-0.5e+3,true,{}],\"b\":{\"c\":null}}",
          " [ [], \"\\ud83d\\ude00\\u0010\\n\" , false ]",
          "\"é€😀\ud7ff\udbff\udfff\"",
          "-10.0");
  private static final byte[] SYNTAX = "{}[],:\"\\u0de.-+ \t".getBytes(UTF_8);

  @Test
  void agreesWithTheServerOnDamagedJson() {
    var random = new Random(35);
    List<byte[]> bodies = Stream.generate(() -> damaged(random)).limit(10_000).toList();
    TestDatabase database = TestPostgres.newDatabase();
    database.execute(
        """
        CREATE FUNCTION holds(body bytea) RETURNS boolean LANGUAGE plpgsql AS $$
        BEGIN RETURN convert_from(body, 'UTF8')::jsonb IS NOT NULL;
        EXCEPTION WHEN data_exception THEN RETURN false; END $$\
        """);
    List<String> all = bodies.stream().map(HexFormat.of()::formatHex).toList();

    List<String> held =
        database.strings(
            "SELECT hex FROM unnest(?::text[]) hex WHERE holds(decode(hex, 'hex'))",
            (Object) all.toArray(String[]::new));

    assertThat(held).hasSizeBetween(500, 9_000);
    assertThat(all.stream().filter(hex -> JsonbCheck.startOf(HexFormat.of().parseHex(hex)) == 0))
        .containsExactlyElementsOf(held);
  }

  private static byte[] damaged(Random random) {
    byte[] body = SEEDS.get(random.nextInt(SEEDS.size())).getBytes(UTF_8);
    body[random.nextInt(body.length)] =
        random.nextInt(3) == 0 ? (byte) random.nextInt() : SYNTAX[random.nextInt(SYNTAX.length)];
    return random.nextInt(8) == 0 ? Arrays.copyOf(body, random.nextInt(body.length)) : body;
  }

  @Test
  void boundsTheDigitsThatExponentsAdd() {
    String numbers = "1e10000,1E-010000,".repeat(JsonbCheck.MAX_ADDED_DIGITS / 20_000);

    assertThat(JsonbCheck.startOf(("[" + numbers + "1e0]").getBytes(UTF_8))).isZero();
    assertThat(JsonbCheck.startOf(("[" + numbers + "1e1]").getBytes(UTF_8)))
        .isEqualTo(JsonbCheck.NOT_JSON);
  }

  @Test
  void takesWhatTheServerTakesBeyondJacksonsDefaultLimits() {
    for (String json :
        List.of(
            "[".repeat(5_000) + "]".repeat(5_000),
            "9".repeat(100_000),
            "{\"" + "k".repeat(100_000) + "\":\"\\\\u0000\"}")) {
      assertThat(JsonbCheck.startOf(json.getBytes(UTF_8))).isZero();
    }
  }

  @Test
  void theTextStartsAfterOneByteOrderMark() {
    assertThat(JsonbCheck.startOf("\ufeff{}".getBytes(UTF_8))).isEqualTo(3);
    assertThat(JsonbCheck.startOf("\ufeff\ufeff{}".getBytes(UTF_8))).isEqualTo(JsonbCheck.NOT_JSON);
  }

  @Test
  void boundsTheNumberOfValues() {
    String values = "0,".repeat(JsonbCheck.MAX_VALUES - 2);

    assertThat(JsonbCheck.startOf(("[" + values + "0]").getBytes(UTF_8))).isZero();
    assertThat(JsonbCheck.startOf(("[" + values + "0,0]").getBytes(UTF_8)))
        .isEqualTo(JsonbCheck.NOT_JSON);
  }
}
