package dev.highwater.pull;

import dev.highwater.store.ReadBudget;
import jakarta.servlet.http.HttpServletResponse;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.apache.coyote.CloseNowException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;

/** Writes the JSON of pull responses as a stream, so that no body is copied. */
final class PullResponses {
  /** After this long, a slow client must not keep other readers from the memory for bodies. */
  private static final Duration SLOW_CLIENT_GRACE = Duration.ofSeconds(30);

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
          .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
          .build();

  private PullResponses() {}

  /** The client has taken too long to read its items. */
  static final class SlowClientException extends CloseNowException {
    private static final long serialVersionUID = 1L;

    SlowClientException() {
      super("the consumer reads its response too slowly");
    }
  }

  /** The client has gone after it had begun to read its items. */
  static final class AbortedResponseException extends IOException {
    private static final long serialVersionUID = 1L;

    AbortedResponseException(IOException cause) {
      super("the consumer did not read all of its response", cause);
    }
  }

  /**
   * @param beforeEnd runs after the items, while the consumer still lacks the end of the JSON
   */
  static void writeItems(
      HttpServletResponse response, List<PullItem> items, Duration lease, Runnable beforeEnd)
      throws IOException {
    write(
        response,
        json -> {
          // First, so that a consumer on a slow link can extend them while it reads the bodies.
          json.writeArrayPropertyStart("leases");
          items.forEach(item -> json.writeString(item.lease().id().toString()));
          json.writeEndArray();
          json.writeArrayPropertyStart("items");
          if (!items.isEmpty()) {
            // Fails for an HTTP/2 client that left while it waited, which must use no attempt.
            json.flush();
          }
          var utf8 = new Utf8Check();
          items.forEach(item -> writeItem(json, item, utf8));
          beforeEnd.run();
          json.writeEndArray();
          json.writeNumberProperty(
              "leaseSeconds", BigDecimal.valueOf(lease.toMillis(), 3).stripTrailingZeros());
        });
  }

  private static void writeItem(JsonGenerator json, PullItem item, Utf8Check utf8) {
    json.writeStartObject();
    json.writeStringProperty("id", item.lease().id().hookId().toString());
    json.writeStringProperty("lease", item.lease().id().toString());
    json.writeNumberProperty("attempt", item.lease().attempt());
    json.writeStringProperty("receivedAt", Instant.ofEpochMilli(item.receivedAt()).toString());
    json.writeStringProperty("eventType", item.event().type());
    json.writeStringProperty("eventId", item.event().id());
    json.writeStringProperty("method", item.message().method());
    json.writeStringProperty("path", item.message().path());
    json.writeStringProperty("query", item.message().query());
    json.writeObjectPropertyStart("headers");
    item.message().headers().forEach(json::writeStringProperty);
    json.writeEndObject();
    byte[] body = item.message().body();
    boolean isText = utf8.isValid(body);
    json.writeName("body");
    if (isText) {
      json.writeUTF8String(body, 0, body.length);
    } else {
      json.writeBinary(body);
    }
    json.writeStringProperty("bodyEncoding", isText ? "utf-8" : "base64");
    json.writeEndObject();
  }

  static void writeApplied(HttpServletResponse response, int applied, Collection<String> stale)
      throws IOException {
    write(
        response,
        json -> {
          json.writeNumberProperty("applied", applied);
          json.writeArrayPropertyStart("stale");
          stale.forEach(json::writeString);
          json.writeEndArray();
        });
  }

  private static void write(HttpServletResponse response, Consumer<JsonGenerator> fields)
      throws IOException {
    response.setContentType("application/json");
    response.setHeader("Cache-Control", "no-store");
    response.setHeader("X-Content-Type-Options", "nosniff");
    var out = new ImpatientStream(response.getOutputStream());
    try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), out)) {
      json.writeStartObject();
      fields.accept(json);
      json.writeEndObject();
    } catch (JacksonException e) {
      if (e.getCause() instanceof IOException cause) {
        throw out.explain(cause);
      }
      throw e;
    }
  }

  private static final class ImpatientStream extends FilterOutputStream {
    private boolean hasFlushed;

    ImpatientStream(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (ReadBudget.isBlockingOthersAfter(SLOW_CLIENT_GRACE)) {
        throw new SlowClientException();
      }
      out.write(bytes, offset, length);
    }

    @Override
    public void flush() throws IOException {
      out.flush();
      hasFlushed = true;
    }

    IOException explain(IOException failure) {
      return !hasFlushed || failure instanceof SlowClientException
          ? failure
          : new AbortedResponseException(failure);
    }
  }

  /** Decodes into a small buffer, whatever the body's size. */
  private static final class Utf8Check {
    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private final CharBuffer scratch = CharBuffer.allocate(2048);

    boolean isValid(byte[] bytes) {
      ByteBuffer in = ByteBuffer.wrap(bytes);
      decoder.reset();
      CoderResult result;
      do {
        result = decoder.decode(in, scratch.clear(), true);
      } while (result.isOverflow());
      return !result.isError();
    }
  }
}
