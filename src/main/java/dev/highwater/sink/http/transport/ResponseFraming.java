package dev.highwater.sink.http.transport;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpResponse;

/**
 * Repairs framing headers that are flawed but clear, as when an application and its server both set
 * one. The consumer has processed the hook, and would get it again at every retry.
 */
final class ResponseFraming {
  private static final String IDENTITY = "identity";

  private ResponseFraming() {}

  static void repair(HttpResponse response) {
    repair(response, HttpHeaders.CONTENT_LENGTH);
    repair(response, HttpHeaders.TRANSFER_ENCODING);
  }

  private static void repair(HttpResponse response, String name) {
    Header[] headers = response.getHeaders(name);
    if (headers.length == 0 || (headers.length == 1 && isPlain(headers[0].getValue()))) {
      return;
    }
    List<String> values =
        Stream.of(headers)
            .flatMap(header -> Stream.of(header.getValue().split(",", -1)))
            .map(value -> value.strip().toLowerCase(Locale.ROOT))
            .filter(value -> !value.equals(IDENTITY))
            .distinct()
            .toList();
    if (values.size() <= 1) {
      response.removeHeaders(name);
      values.forEach(value -> response.addHeader(name, value));
      // If the server meant something else, the rest must not pass for the next response.
      response.setHeader(HttpHeaders.CONNECTION, "close");
    }
  }

  private static boolean isPlain(String value) {
    return value.indexOf(',') < 0 && !value.equalsIgnoreCase(IDENTITY);
  }
}
