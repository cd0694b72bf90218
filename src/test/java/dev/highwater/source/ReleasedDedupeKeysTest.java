package dev.highwater.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.DedupeKey;
import dev.highwater.hook.Hook;
import dev.highwater.hook.VerificationStatus;
import dev.highwater.queue.rows.DedupeLookup;
import dev.highwater.source.signature.ProviderSignatureSchemes;
import dev.highwater.source.signature.UnverifiedRequest;
import dev.highwater.source.signature.VerifiedRequest;
import dev.highwater.store.ColumnFamily;
import dev.highwater.store.StorageEngine.Direction;
import dev.highwater.store.StoreService;
import dev.highwater.store.TestStoreSettings;
import dev.highwater.store.codec.DedupeValue;
import dev.highwater.store.codec.HookCodec;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.rocks.RocksEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Retries of hooks that the first release stored are duplicates. The zip is the data directory of
 * that release's jar after one signed hook for each source below, named after its type.
 */
@Tag("fast")
class ReleasedDedupeKeysTest {
  @TempDir Path directory;

  @Test
  void anIdenticalRetryIsADuplicateAndAnotherEventIsNot() throws Exception {
    unpack();
    var settings = TestStoreSettings.in(directory).build();
    List<String> types = new ArrayList<>();
    try (var store =
        new StoreService(RocksEngine.factory(settings), settings, InstantSource.system())) {
      store.start();
      try (var handle = store.acquire();
          var rows =
              handle.scan(
                  ColumnFamily.HOOKS,
                  HookKeyCodec.hook(0),
                  HookKeyCodec.hook(Long.MAX_VALUE),
                  Direction.FORWARD)) {
        while (rows.next()) {
          Hook hook = HookCodec.decode(HookKeyCodec.seqOfHook(rows.key()), rows.value());
          String type = hook.content().source().name();
          String body = new String(hook.content().body(), UTF_8);
          types.add(type);

          DedupeValue original =
              DedupeLookup.originalOf(handle, resent(hook.content(), body), hook.at());
          // Different events can share Mailgun's stored key, so it is not looked up.
          assertThat(original == null ? null : original.id())
              .as(type)
              .isEqualTo(type.equals("mailgun") ? null : hook.content().id());
          assertThat(
                  DedupeLookup.originalOf(
                      handle,
                      resent(hook.content(), body.replace("Undefended", "Lost")),
                      hook.at()))
              .as(type)
              .isNull();
        }
      }
    }
    assertThat(types).containsExactly("adyen", "twilio", "github", "mailgun", "intercom");
  }

  private static Hook.Content resent(Hook.Content hook, String text) {
    byte[] body = text.getBytes(UTF_8);
    ProviderSignatureSchemes signing = ProviderRegistry.get(hook.source().name()).signing();
    var request = new UnverifiedRequest("POST", hook.target(), hook.headers(), body, 0);
    DedupeKey key =
        new DedupeKeyExtractor(signing::keyOf, Duration.ofDays(3))
            .keyOf(new VerifiedRequest(request, VerificationStatus.VERIFIED));
    return new Hook.Content(
        hook.id(),
        hook.source(),
        "POST",
        hook.target(),
        hook.headers(),
        body,
        0,
        VerificationStatus.VERIFIED,
        "",
        requireNonNull(key));
  }

  private void unpack() throws IOException {
    try (var zip =
        new ZipInputStream(
            requireNonNull(getClass().getResourceAsStream("first-release-keys.zip")))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = directory.resolve(entry.getName());
        Files.createDirectories(file.resolveSibling("."));
        Files.copy(zip, file);
      }
    }
  }
}
