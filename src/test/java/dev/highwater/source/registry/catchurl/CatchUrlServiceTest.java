package dev.highwater.source.registry.catchurl;

import static dev.highwater.source.registry.RegistryRig.SHOP;
import static dev.highwater.source.registry.RegistryRig.sourceWithSinks;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.hook.SourceRef;
import dev.highwater.source.Source;
import dev.highwater.source.registry.RegistryRig;
import dev.highwater.source.registry.StoredSourcesProperties;
import dev.highwater.source.registry.catchurl.CatchUrlChangeResult.Created;
import dev.highwater.source.registry.catchurl.CatchUrlChangeResult.Invalid;
import dev.highwater.source.registry.catchurl.CatchUrlChangeResult.LimitReached;
import dev.highwater.source.registry.catchurl.CatchUrlChangeResult.NotFound;
import dev.highwater.source.registry.catchurl.CatchUrlChangeResult.Refused;
import dev.highwater.source.registry.catchurl.CatchUrlChangeResult.Revoked;
import dev.highwater.store.codec.RegistryKeyCodec;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.unit.DataSize;

/** Tests creating, resolving and revoking catch URLs. */
@Tag("fast")
class CatchUrlServiceTest {
  private static final SourceRef FIXED = SourceRef.of("fixed");
  private static final String[] CONFIGURED = {
    "highwater.sources.fixed.type", "none",
    "highwater.sources.fixed.sinks[0].name", "out",
    "highwater.sources.fixed.sinks[0].type", "log"
  };

  @TempDir Path home;

  private static Created create(RegistryRig rig, SourceRef source) {
    CatchUrlChangeResult outcome = rig.catchUrls.create(source, "till");
    assertThat(outcome).isInstanceOf(Created.class);
    return (Created) outcome;
  }

  @Test
  void resolvesStoredAndConfiguredSourcesAcrossRestart() throws Exception {
    var rig = RegistryRig.fresh(home, CONFIGURED);
    rig.create(SHOP, sourceWithSinks("a"));
    Created ofStored = create(rig, SHOP);
    Created ofConfigured = create(rig, FIXED);
    assertThat(ofStored.token()).matches("[A-Za-z0-9_-]{43}").isNotEqualTo(ofConfigured.token());
    assertThat(rig.table.sourceOf(ofStored.token())).isEqualTo(SHOP);
    rig.close();
    try (var next = rig.restart()) {
      assertThat(next.table.sourceOf(ofStored.token())).isEqualTo(SHOP);
      assertThat(next.table.sourceOf(ofConfigured.token())).isEqualTo(FIXED);
      assertThat(next.table.size()).isEqualTo(2);
    }
  }

  @Test
  void rejectsUnknownSource() throws Exception {
    try (var rig = RegistryRig.fresh(home)) {
      assertThat(rig.catchUrls.create(SHOP, "")).isEqualTo(new NotFound());
    }
  }

  @Test
  void listOmitsTokenAndRevealReturnsIt() throws Exception {
    try (var rig = RegistryRig.fresh(home, CONFIGURED)) {
      Created created = create(rig, FIXED);
      assertThat(rig.catchUrls.list(FIXED))
          .containsExactly(
              new CatchUrlView(
                  created.id(),
                  RegistryRig.NOW.toEpochMilli(),
                  "till",
                  created.token().substring(0, 6)));
      assertThat(rig.catchUrls.reveal(FIXED, created.id())).isEqualTo(created.token());
      assertThat(rig.catchUrls.reveal(SHOP, created.id()))
          .as("token requested through another source")
          .isNull();
      assertThat(created.toString() + rig.table.of(FIXED)).doesNotContain(created.token());
    }
  }

  @Test
  void revocationSurvivesRestart() throws Exception {
    var rig = RegistryRig.fresh(home, CONFIGURED);
    Created created = create(rig, FIXED);
    assertThat(rig.catchUrls.revoke(SHOP, created.id())).isEqualTo(new NotFound());
    assertThat(rig.catchUrls.revoke(FIXED, created.id())).isEqualTo(new Revoked(created.id()));
    assertThat(rig.catchUrls.revoke(FIXED, created.id())).isEqualTo(new NotFound());
    assertThat(rig.table.sourceOf(created.token())).isNull();
    assertThat(rig.catchUrls.list(FIXED)).isEmpty();
    rig.close();
    try (var next = rig.restart()) {
      assertThat(next.table.sourceOf(created.token())).isNull();
    }
  }

  @Test
  void usualUrlStaysClosedAfterRevocationAndRestart() throws Exception {
    var rig = RegistryRig.fresh(home, CONFIGURED);
    Source source = requireNonNull(rig.directory.find(FIXED));
    assertThat(rig.table.closesUsualUrl(source)).isFalse();
    rig.catchUrls.revoke(FIXED, create(rig, FIXED).id());
    rig.close();
    try (var next = rig.restart()) {
      assertThat(next.table.closesUsualUrl(source)).isTrue();
      assertThat(next.table.size()).isZero();
    }
  }

  @Test
  void failedSyncChangesNothing() throws Exception {
    try (var rig = RegistryRig.fresh(home, CONFIGURED)) {
      var refused = new Refused(new IntakeResult.Refused(IngestErrorCode.STORE_UNAVAILABLE));
      Created created = create(rig, FIXED);
      rig.path.disk.failNextSync("Input/output error");
      assertThat(rig.catchUrls.create(FIXED, "")).isEqualTo(refused);
      rig.path.awaitOpen();
      assertThat(rig.catchUrls.list(FIXED)).hasSize(1);
      rig.path.disk.failNextSync("Input/output error");
      assertThat(rig.catchUrls.revoke(FIXED, created.id())).isEqualTo(refused);
      rig.path.awaitOpen();
      assertThat(rig.table.sourceOf(created.token())).isEqualTo(FIXED);
    }
  }

  @Test
  void deletingSourceRevokesItsUrls() throws Exception {
    var rig = RegistryRig.fresh(home, CONFIGURED);
    long revision = rig.create(SHOP, sourceWithSinks("a"));
    Created first = create(rig, SHOP);
    Created other = create(rig, FIXED);
    rig.sources.delete(SHOP, revision, false);
    assertThat(rig.table.sourceOf(first.token())).isNull();
    rig.create(SHOP, sourceWithSinks("a"));
    assertThat(rig.catchUrls.list(SHOP)).isEmpty();
    rig.close();
    try (var next = rig.restart()) {
      assertThat(next.table.sourceOf(first.token())).isNull();
      assertThat(next.table.sourceOf(other.token())).isEqualTo(FIXED);
    }
  }

  @Test
  void enforcesPerSourceAndTotalLimits() throws Exception {
    var limits = new StoredSourcesProperties(10, null, DataSize.ofMegabytes(1), 17);
    try (var rig = RegistryRig.fresh(home, limits, CONFIGURED)) {
      rig.create(SHOP, sourceWithSinks("a"));
      for (int i = 0; i < 16; i++) {
        create(rig, FIXED);
      }
      assertThat(rig.catchUrls.create(FIXED, ""))
          .isEqualTo(new LimitReached("a source can have at most 16 catch URLs"));
      create(rig, SHOP);
      assertThat(rig.catchUrls.create(SHOP, ""))
          .isInstanceOfSatisfying(
              LimitReached.class, full -> assertThat(full.message()).endsWith("max-catch-urls"));
      rig.catchUrls.revoke(FIXED, rig.catchUrls.list(FIXED).getFirst().id());
      create(rig, SHOP);
    }
  }

  @Test
  void labelMustBeShortAndPrintable() throws Exception {
    try (var rig = RegistryRig.fresh(home, CONFIGURED)) {
      assertThat(rig.catchUrls.create(FIXED, "x".repeat(61))).isInstanceOf(Invalid.class);
      assertThat(rig.catchUrls.create(FIXED, "a\nb")).isInstanceOf(Invalid.class);
      assertThat(rig.catchUrls.create(FIXED, "\ud83d\ude00".repeat(30)))
          .isInstanceOf(Created.class);
    }
  }

  @Test
  void corruptUrlIsIsolatedAndRevocable() throws Exception {
    var rig = RegistryRig.fresh(home, CONFIGURED);
    Created corrupt = create(rig, FIXED);
    Created intact = create(rig, FIXED);
    rig.corrupt(RegistryKeyCodec.catchUrl(FIXED, corrupt.id()));
    rig.close();
    try (var next = rig.restart()) {
      assertThat(next.table.sourceOf(corrupt.token())).isNull();
      assertThat(next.table.sourceOf(intact.token())).isEqualTo(FIXED);
      assertThat(next.catchUrls.list(FIXED)).extracting(CatchUrlView::start).contains("");
      assertThat(next.catchUrls.reveal(FIXED, corrupt.id())).isNull();
      assertThat(next.catchUrls.revoke(FIXED, corrupt.id())).isEqualTo(new Revoked(corrupt.id()));
      assertThat(next.catchUrls.list(FIXED)).hasSize(1);
    }
  }
}
