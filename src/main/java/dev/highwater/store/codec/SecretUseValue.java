package dev.highwater.store.codec;

import dev.highwater.hook.SourceRef;
import dev.highwater.store.RowKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The times of a stored source's secrets, format 1: revision(8), and for each secret in the order
 * of that revision added(8) and verified(8).
 */
public record SecretUseValue(long revision, List<Times> secrets) {
  private static final int VERSION = 1;
  private static final SecretUseValue EMPTY = new SecretUseValue(0, List.of());

  /** When a secret was added and when it last verified a hook: Unix milliseconds, or 0. */
  public record Times(long addedAt, long verifiedAt) {
    /** A member that learns of a secret late takes it for newer than it is. */
    public Times merge(Times other) {
      boolean isEarlier = addedAt != 0 && (other.addedAt == 0 || addedAt < other.addedAt);
      return new Times(isEarlier ? addedAt : other.addedAt, Math.max(verifiedAt, other.verifiedAt));
    }
  }

  public static byte[] keyOf(SourceRef source) {
    return HookKeyCodec.ofSource(RowKind.SECRET_USE, source).toBytes();
  }

  /** How many of the secrets have verified no hook. */
  public long unused() {
    return secrets.stream().filter(times -> times.verifiedAt() == 0).count();
  }

  public byte[] encode() {
    var writer = new ByteWriter(64).u8(VERSION).i64(revision);
    secrets.forEach(times -> writer.i64(times.addedAt()).i64(times.verifiedAt()));
    return writer.toBytesWithChecksum();
  }

  /** A missing or damaged row has no times, and is written anew. */
  public static SecretUseValue decodeOrEmpty(byte @Nullable [] value) {
    if (value == null) {
      return EMPTY;
    }
    try {
      var reader = ByteReader.value("the times of a source's secrets", value, VERSION);
      long revision = reader.i64();
      List<Times> secrets = new ArrayList<>();
      while (!reader.atEnd()) {
        secrets.add(new Times(reader.i64(), reader.i64()));
      }
      return new SecretUseValue(revision, secrets);
    } catch (UnreadableValueException _) {
      return EMPTY;
    }
  }
}
