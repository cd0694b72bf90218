package dev.highwater.store.encryption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.hook.DedupeKey;
import dev.highwater.hook.Headers;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.QuarantineEntry;
import dev.highwater.hook.SourceRef;
import dev.highwater.hook.VerificationStatus;
import dev.highwater.store.codec.HookCodec;
import dev.highwater.store.codec.QuarantineCodec;
import dev.highwater.store.codec.UndoCodec;
import dev.highwater.store.codec.UnreadableValueException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("fast")
class RowCipherTest {
  private static final EncryptionKey KEY = new EncryptionKey(new byte[32]);
  private static final Keyring KEYS = new Keyring(List.of(KEY));
  private static final byte[] CONTEXT = {1};

  private static Hook hook(String body, @Nullable DedupeKey dedupe) {
    return new Hook(
        1,
        2,
        new Hook.Content(
            new HookId(3, 4),
            new SourceRef("acme", "shop"),
            "POST",
            "/webhooks/shop?token=secret",
            Headers.of("Authorization", "secret", "X-Last", "secret"),
            body.getBytes(UTF_8),
            5,
            VerificationStatus.VERIFIED,
            "::1",
            dedupe),
        new int[] {6, 7});
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "the body"})
  void hidesHeadersAndTargetButNotTheBody(String body) {
    byte[] hook = HookCodec.encode(hook(body, new DedupeKey(new byte[] {8}, Duration.ofHours(1))));
    byte[] entry = QuarantineCodec.encode(new QuarantineEntry(hook(body, null), "unsigned", 9));
    byte[] storedHook = RowCipher.encryptHook(KEY, CONTEXT, hook);
    byte[] storedEntry = RowCipher.encryptQuarantineEntry(KEY, CONTEXT, entry);

    assertThat(HookCodec.bodyOffset(hook)).isEqualTo(hook.length - body.length() - 4);
    assertThat(new String(storedHook, ISO_8859_1)).doesNotContain("secret").endsWith(body);
    assertThat(new String(storedEntry, ISO_8859_1)).doesNotContain("secret").endsWith(body);
    assertThat(RowCipher.decrypt(KEYS, CONTEXT, storedHook)).isEqualTo(hook);
    assertThat(RowCipher.decrypt(KEYS, CONTEXT, storedEntry)).isEqualTo(entry);
    assertThat(RowCipher.encryptHook(KEY, CONTEXT, hook)).isNotEqualTo(storedHook);
  }

  @Test
  void aLargeBodyIsEncodedAndEncryptedInTheSameFormatWithoutACopy() {
    Hook hook = hook("x".repeat(1 << 20), null);

    var row = HookCodec.encodeSplit(hook);
    var stored = RowCipher.encryptHook(KEY, CONTEXT, row);

    assertThat(row.body()).isSameAs(hook.content().body());
    assertThat(row.joined()).isEqualTo(HookCodec.encode(hook));
    assertThat(RowCipher.decrypt(KEYS, CONTEXT, stored.joined())).isEqualTo(row.joined());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 9, 1 << 20})
  void anEntryDecryptedInPlaceDecodesToWhatWasStored(int bodyBytes) {
    var entry = new QuarantineEntry(hook(text(bodyBytes), null), "unsigned", 9);
    var stored = RowCipher.encryptQuarantineEntry(KEY, CONTEXT, QuarantineCodec.encodeSplit(entry));

    try (var arena = Arena.ofConfined()) {
      MemorySegment row = arena.allocate(stored.length());
      stored.putInto(row.asByteBuffer());
      QuarantineEntry read =
          QuarantineCodec.decode(entry.id(), RowCipher.decryptInPlace(KEYS, CONTEXT, row));

      assertThat(QuarantineCodec.encode(read)).isEqualTo(QuarantineCodec.encode(entry));
    }
  }

  @Test
  void damageToALargeBodyIsNoticedWhenItIsDecodedInPlace() {
    byte[] stored =
        RowCipher.encryptHook(KEY, CONTEXT, HookCodec.encode(hook(text(1 << 20), null)));
    stored[stored.length - 9] ^= 1;
    MemorySegment row = RowCipher.decryptInPlace(KEYS, CONTEXT, MemorySegment.ofArray(stored));

    assertThatThrownBy(() -> HookCodec.decode(1, row)).hasMessageContaining("checksum");
  }

  @Test
  void aLargeUndoRowEncryptedInItsBufferOpensLikeAnyOther() {
    var rows =
        List.of(
            new UndoCodec.Row("a", CONTEXT, text(1 << 20).getBytes(UTF_8)),
            new UndoCodec.Row("b", CONTEXT, CONTEXT));
    var stored = RowCipher.encryptWhole(KEY, CONTEXT, UndoCodec.encode(rows));

    try (var arena = Arena.ofConfined()) {
      MemorySegment row = arena.allocate(stored.length());
      stored.putInto(row.asByteBuffer());
      byte[] plain = RowCipher.decrypt(KEYS, CONTEXT, row.toArray(ValueLayout.JAVA_BYTE));

      // The default comparison would make several objects for each byte.
      assertThat(UndoCodec.decode("undo", plain))
          .usingRecursiveComparison()
          .withEqualsForType(Arrays::equals, byte[].class)
          .isEqualTo(rows);
    }
  }

  /** Does not repeat at a power of two, so a shifted copy differs. */
  private static String text(int length) {
    return "abcdefghijk".repeat(length / 11 + 1).substring(0, length);
  }

  @Test
  void detectsEveryDamagedByteAndAnotherContext() {
    byte[] stored = RowCipher.encryptHook(KEY, CONTEXT, HookCodec.encode(hook("body", null)));
    for (int i = 0; i < stored.length; i++) {
      byte[] damaged = stored.clone();
      damaged[i] ^= 1;
      assertThatThrownBy(() -> HookCodec.decode(1, RowCipher.decrypt(KEYS, CONTEXT, damaged)))
          .isInstanceOfAny(UnreadableValueException.class, MissingKeyException.class);
    }
    assertThatThrownBy(() -> RowCipher.decrypt(KEYS, new byte[] {2}, stored))
        .isInstanceOf(UnreadableValueException.class);
  }

  @Test
  void copiesTruncatedRowsUnchanged() {
    byte[] row = HookCodec.encode(hook("body", null));
    for (int length = 0; length < row.length; length++) {
      byte[] part = Arrays.copyOf(row, length);
      assertThat(RowCipher.decrypt(KEYS, CONTEXT, RowCipher.encryptHook(KEY, CONTEXT, part)))
          .isEqualTo(part);
    }
  }

  /** The bytes come from another AES-GCM implementation, following storage-format.md. */
  @Test
  void readsTheDocumentedFormat() {
    byte[] stored =
        Base64.getDecoder()
            .decode(
                "4QAAADnz9p8ASRjQwAEBAQEBAQEBAQEBAQICAgICAgICAgICAgTisSGFGKtMc0x1sFGBKx51bUTtOXdW6eRib2R5IA==");

    assertThat(RowCipher.decrypt(KEYS, CONTEXT, stored))
        .asString(UTF_8)
        .isEqualTo("head body CRC!");
    assertThatThrownBy(() -> RowCipher.decrypt(Keyring.NONE, CONTEXT, stored))
        .isInstanceOf(MissingKeyException.class);
  }
}
