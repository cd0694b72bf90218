package dev.highwater.ingest.claim;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.SourceRef;
import dev.highwater.ingest.claim.ClaimCheckReader.Found;
import dev.highwater.ingest.claim.ClaimCheckReader.Gone;
import dev.highwater.ingest.claim.ClaimCheckReader.Unavailable;
import dev.highwater.ingest.claim.ClaimCheckReader.Unknown;
import dev.highwater.queue.WritePathRig;
import dev.highwater.queue.command.ErasureDispatchLock;
import dev.highwater.retention.HookEraser;
import dev.highwater.store.ColumnFamily;
import dev.highwater.store.StoreBatch;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.MetadataKeyCodec;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Claim URLs and their lifetime, on the real write path with injected disk faults. */
@Tag("fast")
class ClaimsTest {
  private static final String BASE = "https://hooks.example.com";
  private static final int BUDGET_BYTES = 100;

  @TempDir Path directory;

  private WritePathRig rig;
  private ClaimUrlFactory urls;
  private StoreClaimCheckReader bodies;

  @BeforeEach
  void open() throws StoreException {
    begin(WritePathRig.fresh(directory));
  }

  @AfterEach
  void close() {
    bodies.close();
    rig.close();
  }

  private void begin(WritePathRig path) {
    rig = path;
    var key =
        new ClaimSigningKey(
            path.store, path.inspector::marks, command -> path.writer.submit(command).join());
    urls = new ClaimUrlFactory(BASE, key);
    bodies =
        new StoreClaimCheckReader(
            key,
            new ClaimDownloadBudget(BUDGET_BYTES, path.tenancy),
            new LocalClaimCheckHookLookup(path.store, path.inspector::marks));
  }

  private void restart() throws StoreException {
    bodies.close();
    rig.close();
    begin(rig.restart());
  }

  private Hook.Content store(String body) {
    return store(WritePathRig.SOURCE, body);
  }

  private Hook.Content store(SourceRef source, String body) {
    Hook.Content content = rig.content(source, body, null, "POST");
    WritePathRig.get(rig.submit(content));
    return content;
  }

  private String token(HookId id) {
    return tokenIn(urls.of(id));
  }

  private static String tokenIn(@Nullable String url) {
    assertThat(url).startsWith(BASE + "/claims/");
    return requireNonNull(url).substring((BASE + "/claims/").length());
  }

  private String bodyOf(String token) {
    ClaimCheckReader.Result claimed = bodies.open(token);
    assertThat(claimed).isInstanceOf(Found.class);
    try (var found = (Found) claimed) {
      return new String(found.hook().body(), java.nio.charset.StandardCharsets.UTF_8);
    }
  }

  @Test
  void urlIsStableAndResolvesToItsBody() {
    Hook.Content first = store("first");
    Hook.Content second = store("second");
    assertThat(bodyOf(token(first.id()))).isEqualTo("first");
    assertThat(bodyOf(token(second.id()))).isEqualTo("second");
    assertThat(urls.of(first.id())).isEqualTo(urls.of(first.id()));
  }

  @Test
  void urlSurvivesARestartAndACrash() throws Exception {
    Hook.Content hook = store("a");
    String token = token(hook.id());

    restart();
    assertThat(bodyOf(token)).isEqualTo("a");
    assertThat(token(hook.id())).isEqualTo(token);

    rig.kill(0);
    begin(rig.restart());
    assertThat(token(hook.id())).isEqualTo(token);
    assertThat(bodyOf(token)).isEqualTo("a");
  }

  @Test
  void issuesNoUrlBeforeTheKeyIsDurable() {
    Hook.Content hook = store("a");
    rig.disk.holdSyncs();
    var url = new CompletableFuture<@Nullable String>();
    Thread.startVirtualThread(() -> url.complete(urls.of(hook.id())));
    rig.disk.awaitSyncStarted();
    assertThat(url).isNotDone();
    rig.disk.releaseSyncs();
    await().until(url::isDone);
    assertThat(bodyOf(tokenIn(url.join()))).isEqualTo("a");
  }

  @Test
  void createsANewKeyAfterAFailedSync() throws Exception {
    Hook.Content hook = store("a");
    rig.disk.failNextSync("no");
    assertThat(urls.of(hook.id())).isNull();
    rig.awaitOpen();
    String token = token(hook.id());
    restart();
    assertThat(bodyOf(token)).isEqualTo("a");
  }

  @Test
  void invalidTokenIsUnknown() {
    Hook.Content hook = store("a");
    assertThat(bodies.open("A".repeat(64))).as("before there is a key").isEqualTo(new Unknown());
    String token = token(hook.id());
    for (int i = 0; i < token.length(); i++) {
      char other = token.charAt(i) == 'A' ? 'B' : 'A';
      String wrong = token.substring(0, i) + other + token.substring(i + 1);
      assertThat(bodies.open(wrong)).as("character %d", i).isEqualTo(new Unknown());
    }
    for (String wrong :
        new String[] {
          "",
          hook.id().toString(),
          token + "=",
          token + "/",
          token.substring(1),
          token.toLowerCase(Locale.ROOT),
          "%41" + token.substring(1),
          "é".repeat(64)
        }) {
      assertThat(bodies.open(wrong)).as(wrong).isEqualTo(new Unknown());
    }
    assertThat(bodyOf(token)).isEqualTo("a");
  }

  @Test
  void erasedHookIsGone() throws Exception {
    Hook.Content hook = store("a");
    String token = token(hook.id());
    var _ =
        new HookEraser(
                rig.store, rig.inspector, rig.writer, new ErasureDispatchLock(), deliveries -> {})
            .eraseById(hook.id());
    assertThat(bodies.open("A".repeat(64))).isEqualTo(new Unknown());
    assertThat(bodies.open(token)).isEqualTo(new Gone());
    assertThat(bodies.lateClaims().take()).isEqualTo(new LateClaimLog.Downloads(1, hook.id()));
    restart();
    assertThat(bodies.open(token)).isEqualTo(new Gone());
  }

  @Test
  void urlWorksAgainAfterTheDiskRecovers() {
    Hook.Content hook = store("a");
    String token = token(hook.id());
    rig.disk.failOpensUntilHealed();
    rig.disk.failNextSync("no");
    WritePathRig.get(rig.submit("b"));
    await().until(() -> !rig.store.isOpen());
    assertThat(bodies.open(token)).isEqualTo(new Unavailable());
    assertThat(bodies.open("A".repeat(64))).isEqualTo(new Unknown());
    rig.disk.heal();
    rig.awaitOpen();
    assertThat(bodyOf(token)).isEqualTo("a");
  }

  @Test
  void readFailureIsNotReportedAsGone() throws Exception {
    Hook.Content hook = store("a");
    String token = token(hook.id());
    rig.disk.failNextRead("no");
    assertThat(bodies.open(token)).isEqualTo(new Unavailable());
    assertThat(bodyOf(token)).isEqualTo("a");

    byte[] row = HookKeyCodec.hook(rig.hooks().getFirst().seq());
    change(row, new byte[] {1, 2, 3});
    assertThat(bodies.open(token)).as("damaged").isEqualTo(new Unavailable());
    change(row, null);
    assertThat(bodies.open(token)).as("lost").isEqualTo(new Unavailable());
  }

  @Test
  void neverReplacesACorruptKey() throws Exception {
    Hook.Content hook = store("a");
    String token = token(hook.id());
    byte[] stored;
    try (var handle = rig.store.acquire()) {
      stored = requireNonNull(handle.get(ColumnFamily.DEFAULT, MetadataKeyCodec.claimKey()));
    }
    var batch = new StoreBatch();
    batch.put(ColumnFamily.DEFAULT, MetadataKeyCodec.claimKey(), new byte[] {1, 2, 3});
    rig.repeatable.write(batch);
    restart();
    assertThat(bodies.open(token)).isEqualTo(new Unavailable());
    assertThat(urls.of(hook.id())).isNull();

    var repair = new StoreBatch();
    repair.put(ColumnFamily.DEFAULT, MetadataKeyCodec.claimKey(), stored);
    rig.repeatable.write(repair);
    assertThat(bodyOf(token)).isEqualTo("a");
  }

  @Test
  void tenantGetsHalfOfTheDownloadBudget() {
    rig.tenancy.setShared(true);
    String slow = token(store(new SourceRef("slow", "shop"), "x".repeat(40)).id());
    String other = token(store(new SourceRef("other", "shop"), "y".repeat(40)).id());
    try (var held = (Found) bodies.open(slow)) {
      assertThat(held.hook().body()).hasSize(40);
      assertThat(bodies.open(slow)).isEqualTo(new Unavailable());
      assertThat(bodyOf(other)).startsWith("y");
    }
    assertThat(bodyOf(slow)).startsWith("x");
  }

  @Test
  void bodyLargerThanTheBudgetIsServedOnlyBesideSmallOnes() {
    String large = token(store("x".repeat(BUDGET_BYTES + 1)).id());
    String medium = token(store("z".repeat(20)).id());
    String small = token(store("y").id());
    try (var _ = (Found) bodies.open(medium)) {
      assertThat(bodies.open(large)).isEqualTo(new Unavailable());
    }
    try (var _ = (Found) bodies.open(small);
        var _ = (Found) bodies.open(large)) {
      assertThat(bodyOf(small)).isEqualTo("y");
      assertThat(bodies.open(medium)).isEqualTo(new Unavailable());
    }
    assertThat(bodyOf(large)).hasSize(BUDGET_BYTES + 1);
  }

  private void change(byte[] hookKey, byte @Nullable [] value) throws StoreException {
    var batch = new StoreBatch();
    if (value == null) {
      batch.delete(ColumnFamily.HOOKS, hookKey);
    } else {
      batch.put(ColumnFamily.HOOKS, hookKey, value);
    }
    rig.repeatable.write(batch);
  }
}
