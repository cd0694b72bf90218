package dev.highwater.cli;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a pull sink's response, and keeps its leases running while it arrives. The node cannot do
 * that, because proxies and socket buffers take a response long before a slow link has carried it.
 * For one thread.
 */
final class PullResponseReader extends FilterInputStream {

  /** Well within the part of a lease that is kept for settling it. */
  private static final long RENEWAL_NANOS = Duration.ofSeconds(3).toNanos();

  /** A body is one string, which may be as long as the largest hook. */
  private static final JsonMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
                  .build())
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private final Consumer<JsonNode> extend;
  private final LongSupplier nanoTime;
  private final ObjectNode fields = JSON.createObjectNode();
  private long renewedAt;

  /**
   * @param extend takes the list of leases
   */
  PullResponseReader(InputStream in, Consumer<JsonNode> extend, LongSupplier nanoTime) {
    super(in);
    this.extend = extend;
    this.nanoTime = nanoTime;
    this.renewedAt = nanoTime.getAsLong();
  }

  /** Returns no fields unless the response is a whole JSON object. */
  JsonNode readFields() throws IOException {
    try (JsonParser json = JSON.createParser(this)) {
      if (json.nextToken() == JsonToken.START_OBJECT) {
        for (String name = json.nextName(); name != null; name = json.nextName()) {
          json.nextToken();
          fields.set(name, JSON.readTree(json));
        }
      }
      return fields;
    } catch (JacksonException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      }
      return MissingNode.getInstance();
    }
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int count = in.read(buffer, offset, length);
    if (nanoTime.getAsLong() - renewedAt >= RENEWAL_NANOS && !fields.path("leases").isEmpty()) {
      extend.accept(fields.path("leases"));
      renewedAt = nanoTime.getAsLong();
    }
    return count;
  }
}
