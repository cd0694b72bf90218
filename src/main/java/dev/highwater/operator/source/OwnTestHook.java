package dev.highwater.operator.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.highwater.hook.Headers;
import dev.highwater.operator.http.ApiException;
import dev.highwater.operator.http.QueryParameterValidator;
import dev.highwater.operator.http.RequestBodyLimit;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/**
 * The body and headers that a caller gives a test hook.
 *
 * @param body empty if the caller gave only headers
 */
record OwnTestHook(Headers headers, byte[] body) {
  private static final String HEADER = "Highwater-Header";
  private static final String CONTENT_TYPE = "Content-Type";
  private static final String FORM = "application/x-www-form-urlencoded";

  /** Returns null for a call that asks for the node's own test hook. */
  static @Nullable OwnTestHook of(HttpServletRequest request) throws IOException {
    byte[] body = RequestBodyLimit.read(request.getInputStream());
    Headers headers = Headers.none();
    for (String line : Collections.list(request.getHeaders(HEADER))) {
      headers = plus(headers, line);
    }
    if (headers.size() == 0 && QueryParameterValidator.isEmptyBody(body)) {
      return null;
    }
    return new OwnTestHook(
        body.length == 0 || headers.first(CONTENT_TYPE) != null
            ? headers
            : plus(headers, CONTENT_TYPE + ":" + typeOf(body, request.getContentType())),
        body);
  }

  /** Returns a test hook's headers, with the caller's in place of those of the same name. */
  Headers over(Headers usual) {
    Headers all = usual;
    for (int i = 0; i < headers.size(); i++) {
      String name = headers.name(i);
      all =
          usual.first(name) == null
              ? all.plus(name, headers.value(i))
              : all.with(name, headers.value(i));
    }
    return all;
  }

  /** The client that sends the hook would change bytes outside ASCII after they are signed. */
  private static Headers plus(Headers headers, String line) {
    if (!line.matches("[\\w.-]+:[ -~]*")) {
      throw ApiException.invalid("A header must be 'Name: value', in printable ASCII.");
    }
    String[] parts = line.split(":", 2);
    if (parts[0].matches(
        "(?i)connection|content-length|expect|host|transfer-encoding|upgrade|highwater-.*")) {
      throw ApiException.invalid("The header " + parts[0] + " is set by the node.");
    }
    return headers.plus(parts[0], parts[1].strip());
  }

  /** Providers send JSON or forms. curl declares a form whatever it sends. */
  private static String typeOf(byte[] body, @Nullable String declared) {
    if (declared != null
        && !declared.equals(FORM)
        && !declared.equals("application/octet-stream")) {
      return declared;
    }
    String text = new String(body, ISO_8859_1).stripLeading();
    if (text.startsWith("{") || text.startsWith("[")) {
      return "application/json";
    }
    if (text.matches("(?s)[\\w.%+\\[\\]-]++=.*")) {
      return FORM;
    }
    throw ApiException.invalid("The body is neither JSON nor a form, so give its Content-Type.");
  }
}
