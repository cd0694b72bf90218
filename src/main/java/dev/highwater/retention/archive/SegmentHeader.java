package dev.highwater.retention.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.highwater.hook.SourceRef;
import dev.highwater.retention.objectstore.Sha256;
import dev.highwater.store.codec.UnreadableValueException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The header of a segment: a line with a SHA-256, then the JSON line it covers. The component names
 * are part of the stored format.
 *
 * @param life the generation; this and the next five are as in {@link SegmentName}
 * @param sources hook counts by source
 * @param length of the data after the header
 * @param sha256 of the data after the header
 * @param keys the store's {@linkplain Keyring key history}, if the hooks are encrypted
 */
record SegmentHeader(
    int format,
    long life,
    long first,
    long last,
    long from,
    long to,
    long hooks,
    List<SourceCount> sources,
    long length,
    String sha256,
    @JsonInclude(JsonInclude.Include.NON_NULL) byte @Nullable [] keys) {
  static final int FORMAT = 1;
  static final int ENCRYPTED_FORMAT = 2;

  private static final JsonMapper JSON = JsonMapper.shared();

  /** The number of hooks from one source. */
  record SourceCount(String tenant, String name, long hooks) {}

  SegmentHeader {
    sources = List.copyOf(sources);
    if (format != FORMAT && format != ENCRYPTED_FORMAT) {
      throw new IllegalArgumentException(
          "it has format " + format + "; this version reads format " + ENCRYPTED_FORMAT);
    }
  }

  long hooksOf(SourceRef source) {
    return sources.stream()
        .filter(one -> one.tenant().equals(source.tenant()) && one.name().equals(source.name()))
        .mapToLong(SourceCount::hooks)
        .sum();
  }

  SegmentName name() {
    return new SegmentName(life, first, last, from, to, hooks);
  }

  byte[] encode() {
    byte[] json = JSON.writeValueAsBytes(this);
    return (Sha256.of(json) + "\n" + new String(json, UTF_8) + "\n").getBytes(UTF_8);
  }

  /**
   * Decodes the JSON line.
   *
   * @throws UnreadableValueException if it is corrupt; the message is worded to follow the
   *     segment's name
   */
  static SegmentHeader decode(String sha256, byte[] json) {
    if (!Sha256.of(json).equals(sha256)) {
      throw new UnreadableValueException("is damaged: SHA-256 mismatch in its index");
    }
    try {
      return JSON.readValue(json, SegmentHeader.class);
    } catch (JacksonException e) {
      Throwable cause = e.getCause() instanceof IllegalArgumentException ours ? ours : e;
      throw new UnreadableValueException("cannot be read: " + cause.getMessage());
    }
  }
}
