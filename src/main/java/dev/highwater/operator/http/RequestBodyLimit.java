package dev.highwater.operator.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Type;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.HttpStatus;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;

/** Refuses a request body before it can fill the heap, whether or not its length is declared. */
@RestControllerAdvice
public final class RequestBodyLimit extends RequestBodyAdviceAdapter {

  /** Several times the largest source or preview. */
  static final int MAX_BYTES = 512 * 1024;

  private record Buffered(HttpHeaders headers, byte[] body) implements HttpInputMessage {

    @Override
    public HttpHeaders getHeaders() {
      return headers;
    }

    @Override
    public InputStream getBody() {
      return new ByteArrayInputStream(body);
    }
  }

  @Override
  public boolean supports(
      MethodParameter parameter, Type type, Class<? extends HttpMessageConverter<?>> converter) {
    return true;
  }

  @Override
  public HttpInputMessage beforeBodyRead(
      HttpInputMessage message,
      MethodParameter parameter,
      Type type,
      Class<? extends HttpMessageConverter<?>> converter)
      throws IOException {
    return new Buffered(message.getHeaders(), read(message.getBody()));
  }

  /** Reads a whole body within the limit. */
  public static byte[] read(InputStream in) throws IOException {
    byte[] body = in.readNBytes(MAX_BYTES + 1);
    if (body.length > MAX_BYTES) {
      throw new ApiException(
          HttpStatus.CONTENT_TOO_LARGE,
          "payload_too_large",
          "The request body is larger than " + MAX_BYTES / 1024 + " KiB.");
    }
    return body;
  }
}
