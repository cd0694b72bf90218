package dev.highwater.config.reload;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.boot.check.StartFailureReporter;
import dev.highwater.config.OversizedSettings;
import dev.highwater.config.WatchedFiles;
import dev.highwater.config.reload.ReloadStatus.SourceChanges;
import dev.highwater.config.reload.ReloadStatus.State;
import dev.highwater.testing.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.mock.env.MockEnvironment;

/** Real files and Spring Boot's loading, with the polls in the test's hands. */
class ReloadServiceTest {
  private static final String SETTINGS =
      """
      highwater:
        sources:
          shop:
            type: github
            sinks:
              - name: one
                url: http://127.0.0.1/one
              - name: two
                url: http://127.0.0.1/two
                filter:
                  - header: x-event
                    equals: push
            secrets:
              - first
              - older
            allow-from: 10.0.0.0/24
      """;

  @TempDir Path directory;
  private final SecretTarget target = new SecretTarget();
  private Instant now = Instant.EPOCH;

  /** Accepts any settings, and remembers the newest secret. */
  private static final class SecretTarget implements ReloadTarget {
    String secret = "";
    int applied;
    Runnable whileReading = () -> {};

    @Override
    public Prepared prepare(ConfigurableEnvironment settings, WatchedFiles files) {
      String key = "highwater.sources.shop.secrets[0]";
      String read = files.resolveSecret(key, settings.getProperty(key, ""));
      whileReading.run();
      return new Prepared() {
        @Override
        public SourceChanges apply() {
          secret = read;
          applied++;
          return SourceChanges.NONE;
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public String explain(RuntimeException failure) {
      return StartFailureReporter.explain(failure);
    }
  }

  private Path write(String name, String text) {
    try {
      Path file = directory.resolve(name);
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      return Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ReloadService start(String settings) {
    write("application.yml", settings);
    var arguments =
        new MockEnvironment()
            .withProperty("spring.config.location", "file:" + directory + "/")
            .withProperty("dir", directory.toString());
    var files = new WatchedFiles();
    var environment = EnvironmentLoader.load(arguments, files);
    target.prepare(environment, files).apply();
    return new ReloadService(
        "a", new ReloadProperties(Duration.ofSeconds(1)), environment, files, target, () -> now);
  }

  private static ReloadStatus settle(ReloadService service) {
    service.poll();
    service.poll();
    return service.status();
  }

  private ReloadStatus change(ReloadService service, String settings) {
    write("application.yml", settings);
    return settle(service);
  }

  @Test
  void refusesAnAliasBombAndThenAppliesAGoodFile() {
    var service = start(SETTINGS);

    ReloadStatus refused = change(service, SETTINGS + OversizedSettings.aliasBomb());

    assertThat(refused.state()).isEqualTo(State.FAILED);
    assertThat(refused.problem())
        .contains("application.yml has aliases that expand to too many values");
    assertThat(change(service, SETTINGS.replace("first", "second")).state())
        .isEqualTo(State.CURRENT);
    assertThat(target.secret).isEqualTo("second");
  }

  @ParameterizedTest
  @ValueSource(strings = {"piped.yml", "piped.properties"})
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void keepsWhatAPipeGaveAndReloadsTheRest(String name) throws Exception {
    String pipe = directory.resolve(name).toString();
    assertThat(Programs.command("mkfifo", pipe).start().waitFor()).isZero();
    Programs.command("sh", "-c", "echo 'suffix: piped' >\"$0\"", pipe).start();
    String settings =
        "spring.config.import: file:" + pipe + "\n" + SETTINGS.replace("first", "first-${suffix}");
    var service = start(settings);

    ReloadStatus status = change(service, settings.replace("first", "second"));

    assertThat(status.watching()).isTrue();
    assertThat(target.secret).isEqualTo("second-piped");
  }

  @Test
  void readsAFileOnceItHasRested() {
    var service = start(SETTINGS);
    for (String secret : List.of("x", "xx", "xxx")) {
      write("application.yml", SETTINGS.replace("first", secret));
      service.poll();
      assertThat(target.secret).isEqualTo("first");
    }
    settle(service);
    settle(service);
    assertThat(target.secret).isEqualTo("xxx");
    assertThat(target.applied).isEqualTo(2);
  }

  @Test
  void followsAnEditorsRenameWithTheSameSizeAndTime() throws IOException {
    var service = start(SETTINGS);
    Path file = directory.resolve("application.yml");
    Path backup = Files.move(file, directory.resolve("application.yml~"));
    assertThat(settle(service).state()).isEqualTo(State.HELD);

    Path saved = write("saved", SETTINGS.replace("first", "fresh"));
    Files.move(Files.setLastModifiedTime(saved, Files.getLastModifiedTime(backup)), file);
    assertThat(settle(service).state()).isEqualTo(State.CURRENT);
    assertThat(target.secret).isEqualTo("fresh");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void followsKubernetesLinkSwapAndHoldsAShortenedSecret(boolean configTree) throws IOException {
    mount("one");
    Files.createSymbolicLink(directory.resolve("mount/key"), Path.of("..data/key"));
    var service =
        start(
            configTree
                ? "spring.config.import: configtree:${dir}/mount/\n"
                    + SETTINGS.replace("first", "${key}")
                : SETTINGS.replace("first", "file:${dir}/mount/key"));
    mount("two");
    settle(service);
    assertThat(target.secret).isEqualTo("two");

    mount("tw");
    assertThat(settle(service).held()).containsExactly("highwater.sources.shop.secrets[0]");
    assertThat(target.secret).isEqualTo("two");
  }

  @Test
  void aRemovalFromAConfigMapIsNotHeld() throws IOException {
    mount("one", "part.yml", SETTINGS + "highwater.sources.other.type: none\n");
    Files.createSymbolicLink(directory.resolve("mount/part.yml"), Path.of("..data/part.yml"));
    var service = start("spring.config.import: file:${dir}/mount/part.yml\n");

    mount("two", "part.yml", SETTINGS.replace("first", "second"));

    assertThat(settle(service).state()).isEqualTo(State.CURRENT);
    assertThat(target.secret).isEqualTo("second");
  }

  private void mount(String secret) throws IOException {
    mount(secret, "key", secret + "\n");
  }

  private void mount(String version, String name, String content) throws IOException {
    write("mount/.." + version + "/" + name, content);
    Path link =
        Files.createSymbolicLink(directory.resolve("mount/..data_tmp"), Path.of(".." + version));
    Files.move(link, directory.resolve("mount/..data"), ATOMIC_MOVE);
  }

  @Test
  void watchesImportsIncludingOnesThatDoNotExistYet() {
    write("parts/a/part.yml", SETTINGS);
    var service = start("spring.config.import: file:${dir}/parts/*/part.yml,optional:later.yml\n");
    write("parts/a/part.yml", SETTINGS.replace("first", "imported"));
    settle(service);
    assertThat(target.secret).isEqualTo("imported");

    write("later.yml", SETTINGS.replace("first", "optional"));
    settle(service);
    assertThat(target.secret).isEqualTo("optional");
  }

  @Test
  void noTruncationIsApplied() {
    var service = start(SETTINGS);
    for (int length = 0; length < SETTINGS.strip().length(); length++) {
      String part = SETTINGS.substring(0, length);
      if (!part.endsWith("  ")) {
        assertThat(change(service, part).state()).as(part).isNotEqualTo(State.CURRENT);
      }
    }
    assertThat(target.applied).isOne();
  }

  @Test
  void namesEachRemovalOnceAndAppliesItOnRequest() {
    var service = start(SETTINGS);
    assertThat(change(service, SETTINGS.replaceAll(" +filter:\n.*\n.*\n", "")).held())
        .containsExactly("highwater.sources.shop.sinks[two].filter");
    assertThat(change(service, SETTINGS.replaceAll(".*one\n", "")).held())
        .containsExactly("highwater.sources.shop.sinks[one]");
    assertThat(change(service, "").held()).containsExactly("highwater.sources.shop");
    assertThat(service.reload().state()).isEqualTo(State.CURRENT);
  }

  @Test
  void anOldSecretIsDroppedAtOnceUnlessTheFileEndsThere() {
    assertThat(change(start(SETTINGS), SETTINGS.replace("- older", "")).state())
        .isEqualTo(State.CURRENT);

    String endsInSecrets = SETTINGS.replaceAll("allow-from.*", "");
    assertThat(change(start(endsInSecrets), endsInSecrets.replace("- older", "")).state())
        .isEqualTo(State.HELD);
  }

  @Test
  void aFileThatChangesWhileItIsReadIsReadAgain() {
    var service = start(SETTINGS);
    target.whileReading = () -> write("application.yml", SETTINGS.replace("first", "complete"));
    change(service, SETTINGS.replace("first", "mix"));
    assertThat(target.secret).isEqualTo("first");

    target.whileReading = () -> {};
    settle(service);
    assertThat(target.secret).isEqualTo("complete");
  }

  @Test
  void retriesAFailureWithoutAnotherEdit() {
    var service = start(SETTINGS);
    target.whileReading =
        () -> {
          throw new ReloadException("fenced");
        };
    assertThat(change(service, SETTINGS + "\n").problem()).isEqualTo("fenced");

    target.whileReading = () -> {};
    now = now.plus(ReloadService.RETRY_INTERVAL);
    assertThat(settle(service).state()).isEqualTo(State.CURRENT);
  }

  @Test
  void explainsFailuresWithoutQuotingSecrets() {
    var service = start(SETTINGS);
    assertThat(change(service, SETTINGS.replace("first", "*hunter2")).problem())
        .contains("application.yml", "line 14")
        .doesNotContain("hunter2");
    assertThat(change(service, SETTINGS + "spring.config.import: gone.yml").problem())
        .contains("gone.yml", "does not exist");
    assertThat(change(service, SETTINGS + "spring.profiles.active: demo").problem())
        .contains("profiles", "restart");
  }

  @Test
  void namesWhatNeedsARestartUntilItIsChangedBack() {
    write("token", "one");
    String settings = SETTINGS + "highwater.access.oidc.client-secret: file:${dir}/token\n";
    var service = start(settings);
    assertThat(change(service, settings + "server.port: 9").restartRequired())
        .containsExactly("server.port");
    assertThat(change(service, settings).restartRequired()).isEmpty();

    write("token", "another");
    assertThat(settle(service).restartRequired())
        .containsExactly("highwater.access.oidc.client-secret");
  }
}
