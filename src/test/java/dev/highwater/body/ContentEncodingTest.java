package dev.highwater.body;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.Headers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parsing of Content-Encoding, and bounded inflation. */
@Tag("fast")
class ContentEncodingTest {
  private static final long BOUND = 1 << 20;
  private static final byte[] TEXT = "{\"id\":\"evt_1\"}".repeat(1000).getBytes(US_ASCII);

  @ParameterizedTest
  @CsvSource({
    "'', NONE",
    "identity, NONE",
    "UTF-8, NONE",
    "gzip;q=1, NONE",
    "*, NONE",
    "gzip, GZIP",
    "x-gzip, GZIP",
    "GZip, GZIP",
    "'identity, gzip', GZIP",
    "' ,deflate,', DEFLATE",
  })
  void recognizesSupportedCodings(String value, ContentEncoding encoding) {
    assertThat(ContentEncoding.of(Headers.of("Content-Encoding", value))).isEqualTo(encoding);
  }

  @ParameterizedTest
  @ValueSource(strings = {"br", "gzip, gzip", "gzip, deflate", "zstd"})
  void unsupportedCodingsAreReported(String value) {
    assertThat(ContentEncoding.of(Headers.of("Content-Encoding", value))).isNull();
  }

  @Test
  void twoHeadersAreOneList() {
    assertThat(ContentEncoding.of(Headers.of("content-encoding", "gzip", "Content-Encoding", "br")))
        .isNull();
    assertThat(ContentEncoding.of(Headers.none())).isEqualTo(ContentEncoding.NONE);
  }

  @Test
  void acceptsValidStreams() throws IOException {
    assertThat(isGzip(gzip(TEXT))).isTrue();
    assertThat(isGzip(gzip(new byte[0]))).isTrue();
    assertThat(isGzip(concat(gzip(TEXT), gzip(new byte[0]), gzip(TEXT)))).isTrue();
    assertThat(isDeflate(deflate(TEXT, false))).isTrue();
    assertThat(isDeflate(deflate(TEXT, true))).isTrue();
    assertThat(isDeflate(deflate(new byte[0], false))).isTrue();
  }

  @Test
  void inflationRoundTrips() throws IOException {
    assertThat(inflated(ContentEncoding.GZIP, gzip(TEXT))).isEqualTo(TEXT);
    assertThat(inflated(ContentEncoding.GZIP, gzip(new byte[0]))).isEmpty();
    assertThat(inflated(ContentEncoding.GZIP, new byte[0])).isEmpty();
    assertThat(inflated(ContentEncoding.GZIP, concat(gzip(TEXT), gzip(new byte[0]), gzip(TEXT))))
        .isEqualTo(concat(TEXT, TEXT));
    assertThat(inflated(ContentEncoding.DEFLATE, deflate(TEXT, false))).isEqualTo(TEXT);
    assertThat(inflated(ContentEncoding.DEFLATE, deflate(TEXT, true))).isEqualTo(TEXT);
    assertThat(inflated(ContentEncoding.NONE, TEXT)).isEqualTo(TEXT);
  }

  @Test
  void inflatesManySmallMembers() throws IOException {
    var small = new ByteArrayOutputStream();
    for (String line : List.of("{\"n\":1}\n", "{\"n\":2}\n", "{\"n\":3}\n", "{\"n\":4}\n")) {
      small.write(gzip(line.getBytes(US_ASCII)));
    }
    assertThat(inflated(ContentEncoding.GZIP, small.toByteArray()))
        .asString(US_ASCII)
        .isEqualTo("{\"n\":1}\n{\"n\":2}\n{\"n\":3}\n{\"n\":4}\n");
  }

  private static byte[] inflated(ContentEncoding encoding, byte[] body) {
    long length = encoding.inflatedLength(body, 2L * TEXT.length);
    return encoding.inflate(body, (int) length);
  }

  @Test
  void measuresTheLengthOrReportsThatItExceedsTheLimit() throws IOException {
    var gzip = ContentEncoding.GZIP;
    assertThat(gzip.inflatedLength(gzip(TEXT), TEXT.length)).isEqualTo(TEXT.length);
    assertThat(gzip.inflatedLength(gzip(TEXT), TEXT.length - 1)).isEqualTo(Long.MAX_VALUE);
    byte[] manyMembers = new byte[0];
    for (int i = 0; i < 100; i++) {
      manyMembers = concat(manyMembers, gzip(new byte[] {1}));
    }
    assertThat(gzip.inflatedLength(manyMembers, 99)).isEqualTo(Long.MAX_VALUE);
    assertThat(gzip.inflatedLength(TEXT, BOUND)).isEqualTo(-1);
    assertThat(ContentEncoding.DEFLATE.inflatedLength(gzip(TEXT), BOUND)).isEqualTo(-1);
  }

  @Test
  void skipsAGzipHeadersFileNameUnlessItIsHuge() throws IOException {
    byte[] plain = gzip(TEXT);
    byte[] header = HexFormat.of().parseHex("1f8b08080000000000ff");
    byte[] rest = Arrays.copyOfRange(plain, 10, plain.length);

    assertThat(isGzip(concat(header, "name\0".getBytes(US_ASCII), rest))).isTrue();
    assertThat(isGzip(concat(header, ("n".repeat(1 << 20) + "\0").getBytes(US_ASCII), rest)))
        .isFalse();
  }

  @Test
  void onlyPaddingMayFollowAStream() throws IOException {
    assertThat(isGzip(concat(gzip(TEXT), new byte[512]))).isTrue();
    assertThat(isDeflate(concat(deflate(TEXT, false), new byte[] {'\r', '\n'}))).isTrue();
    assertThat(isGzip(concat(gzip(TEXT), TEXT))).isFalse();
    assertThat(isDeflate(concat(deflate(TEXT, false), TEXT))).isFalse();
  }

  @Test
  void aPrefixHasAllThatPrecedesAFault() throws IOException {
    byte[] whole = gzip(TEXT);
    byte[] cut = Arrays.copyOf(whole, whole.length - 1);

    assertThat(ContentEncoding.GZIP.inflatePrefix(cut, 1 << 20)).isEqualTo(TEXT);
    assertThat(ContentEncoding.GZIP.inflatePrefix(cut, 10)).isEqualTo(Arrays.copyOf(TEXT, 10));
  }

  @ParameterizedTest
  @EnumSource(
      value = ContentEncoding.class,
      names = {"GZIP", "DEFLATE"})
  void rejectsATruncatedStream(ContentEncoding encoding) throws IOException {
    byte[] whole = encoding == ContentEncoding.GZIP ? gzip(TEXT) : deflate(TEXT, false);
    for (int length = 1; length < whole.length; length++) {
      assertThat(isValid(encoding, Arrays.copyOf(whole, length), BOUND)).as("%d", length).isFalse();
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = ContentEncoding.class,
      names = {"GZIP", "DEFLATE"})
  void rejectsUncompressedData(ContentEncoding encoding) {
    assertThat(isValid(encoding, TEXT, BOUND)).isFalse();
    assertThat(isValid(encoding, new byte[] {0x1f, (byte) 0x8b}, BOUND)).isFalse();
  }

  @Test
  void rejectsAWrongChecksumOrLength() throws IOException {
    for (int fromEnd = 1; fromEnd <= 8; fromEnd++) {
      byte[] body = gzip(TEXT);
      body[body.length - fromEnd] ^= 1;
      assertThat(isGzip(body)).as("%d from the end", fromEnd).isFalse();
    }
    byte[] second = concat(gzip(TEXT), gzip(TEXT));
    second[second.length - 1] ^= 1;
    assertThat(isGzip(second)).isFalse();
  }

  @Test
  void rejectsAStreamThatNeedsADictionary() {
    Deflater deflater = new Deflater();
    deflater.setDictionary(TEXT);
    deflater.setInput(TEXT);
    deflater.finish();
    byte[] out = new byte[TEXT.length];
    int length = deflater.deflate(out);
    deflater.end();
    assertThat(isDeflate(Arrays.copyOf(out, length))).isFalse();
  }

  @Test
  void aBombIsInflatedToTheBoundAndNoFurther() throws IOException {
    byte[] bomb = gzip(new byte[4 << 20]);
    bomb[bomb.length - 1] ^= 1; // detected only by inflating to the end

    assertThat(isValid(ContentEncoding.GZIP, bomb, 1 << 20)).isTrue();
    assertThat(isValid(ContentEncoding.GZIP, bomb, 8 << 20)).isFalse();
  }

  @Test
  void twoHundredThousandEmptyMembersTakeNoStackAndAreCharged() throws IOException {
    byte[] empty = gzip(new byte[0]);
    byte[] body = new byte[empty.length * 200_000];
    for (int i = 0; i < body.length; i += empty.length) {
      System.arraycopy(empty, 0, body, i, empty.length);
    }
    body[body.length - 1] ^= 1; // in the last one
    assertThat(isValid(ContentEncoding.GZIP, body, Integer.MAX_VALUE)).isFalse();
    assertThat(isValid(ContentEncoding.GZIP, body, BOUND)).isTrue();
  }

  private static boolean isGzip(byte[] body) {
    return isValid(ContentEncoding.GZIP, body, BOUND);
  }

  private static boolean isDeflate(byte[] body) {
    return isValid(ContentEncoding.DEFLATE, body, BOUND);
  }

  private static byte[] gzip(byte[] plain) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(bytes)) {
      gzip.write(plain);
    }
    return bytes.toByteArray();
  }

  private static byte[] deflate(byte[] plain, boolean raw) throws IOException {
    var bytes = new ByteArrayOutputStream();
    Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, raw);
    try (var deflated = new DeflaterOutputStream(bytes, deflater)) {
      deflated.write(plain);
    } finally {
      deflater.end();
    }
    return bytes.toByteArray();
  }

  private static byte[] concat(byte[]... parts) {
    var bytes = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      bytes.writeBytes(part);
    }
    return bytes.toByteArray();
  }

  private static boolean isValid(ContentEncoding encoding, byte[] body, long bound) {
    return encoding.inflatedLength(body, bound) >= 0;
  }
}
