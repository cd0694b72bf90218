package dev.highwater.sink.postgres;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.util.Arrays;
import java.util.HexFormat;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;

/**
 * Decides whether a body is offered to {@code jsonb}: strict JSON in UTF-8, without an escaped NUL
 * or half a surrogate pair. It copies no string value. The server has the last word, since the
 * limits of numbers and nesting are its own, but each body that it rejects costs a batch several
 * statements.
 */
final class JsonbCheck {
  static final int NOT_JSON = -1;

  /** The server needs about a hundred bytes of memory for each value while it parses. */
  static final int MAX_VALUES = 2_000_000;

  /**
   * The server prints numbers without exponents, so 81 KB of them can exceed what it can return.
   */
  static final int MAX_ADDED_DIGITS = 16_000_000;

  private static final byte[] BYTE_ORDER_MARK = "\ufeff".getBytes(UTF_8);

  /** The limits are beyond the server's, and only bound the parser's memory. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(100_000)
                  .maxNumberLength(200_000)
                  .maxNameLength(Integer.MAX_VALUE)
                  .maxStringLength(Integer.MAX_VALUE)
                  .build())
          .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
          .build();

  private JsonbCheck() {}

  /** Returns the offset of the JSON text, which follows a byte order mark, or {@link #NOT_JSON}. */
  static int startOf(byte[] body) {
    int mark = BYTE_ORDER_MARK.length;
    int start =
        Arrays.equals(body, 0, Math.min(mark, body.length), BYTE_ORDER_MARK, 0, mark) ? mark : 0;
    // Given bytes, Jackson would also take UTF-16 and overlong UTF-8.
    var text =
        new InputStreamReader(
            new ByteArrayInputStream(body, start, body.length - start), UTF_8.newDecoder());
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
      return isOneBoundedValue(json) && hasStorableEscapes(body) ? start : NOT_JSON;
    } catch (JacksonException | NumberFormatException _) {
      return NOT_JSON;
    }
  }

  private static boolean isOneBoundedValue(JsonParser json) {
    int values = 0;
    double addedDigits = 0;
    do {
      JsonToken token = json.nextToken();
      if (token == JsonToken.VALUE_NUMBER_FLOAT) {
        String number = json.getString();
        int exponent = Math.max(number.indexOf('e'), number.indexOf('E')) + 1;
        addedDigits += exponent == 0 ? 0 : Math.abs(Double.parseDouble(number.substring(exponent)));
      }
      if (token == null
          || addedDigits > MAX_ADDED_DIGITS
          || ((token.isScalarValue() || token.isStructStart()) && ++values > MAX_VALUES)) {
        return false;
      }
    } while (!json.streamReadContext().inRoot());
    return json.nextToken() == null;
  }

  /** Takes valid JSON, in which every backslash starts an escape. */
  private static boolean hasStorableEscapes(byte[] json) {
    char previous = ' ';
    for (int i = 0; i < json.length; i++) {
      char unit = ' ';
      if (json[i] == '\\' && json[++i] == 'u') {
        unit = (char) HexFormat.fromHexDigits(new String(json, i + 1, 4, US_ASCII));
        i += 4;
      }
      if (unit == 0 || Character.isHighSurrogate(previous) != Character.isLowSurrogate(unit)) {
        return false;
      }
      previous = unit;
    }
    return true;
  }
}
