package dev.highwater.config.reload;

import dev.highwater.config.SettingLocator;
import dev.highwater.config.WatchedFiles;
import dev.highwater.config.reload.ReloadStatus.SourceChanges;
import dev.highwater.config.reload.ReloadStatus.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.StringUtils;

/**
 * Applies changed settings files, entirely or not at all. Only access tokens apply by themselves.
 *
 * <p>The watcher's thread calls {@link #poll} and request threads call {@link #reload}; this
 * object's lock serializes them. Reading the status takes no lock.
 */
public final class ReloadService {
  private static final Logger log = LoggerFactory.getLogger(ReloadService.class);

  /** The cause of a failure may be outside the watched files, such as a fenced store. */
  static final Duration RETRY_INTERVAL = Duration.ofSeconds(15);

  private static final int MAX_PROBLEM_LENGTH = 1000;

  private final ConfigurableEnvironment startup;
  private final StartupSettings startupSettings;
  private final ReloadTarget target;
  private final InstantSource clock;

  private ConfigurableEnvironment running;
  private WatchedFiles runningFiles;
  private WatchedFiles lastRead;
  private Map<Path, Object> lastChanges = Map.of();
  private volatile ReloadStatus status;

  /**
   * Starts from the settings that the node was started with.
   *
   * @param files the files that were read for them
   */
  public ReloadService(
      String node,
      ReloadProperties properties,
      ConfigurableEnvironment startup,
      WatchedFiles files,
      ReloadTarget target,
      InstantSource clock) {
    EnvironmentLoader.watchTrees(startup, files);
    this.startup = startup;
    this.startupSettings = new StartupSettings(startup, files);
    this.target = target;
    this.clock = clock;
    this.running = startup;
    this.runningFiles = files;
    this.lastRead = files;
    boolean watching = !properties.interval().isZero();
    this.status =
        new ReloadStatus(
            node,
            State.CURRENT,
            watching,
            now(),
            now(),
            null,
            List.of(),
            List.of(),
            SourceChanges.NONE);
  }

  public ReloadStatus status() {
    return status;
  }

  /** Reloads if files have changed and then rested since the previous call. Holds back removals. */
  public synchronized void poll() {
    Map<Path, Object> changes = lastRead.changes();
    boolean rested = changes.equals(lastChanges);
    lastChanges = changes;
    boolean retry =
        status.state() == State.FAILED
            && Duration.between(status.checkedAt(), now()).abs().compareTo(RETRY_INTERVAL) >= 0;
    if (rested && (retry || !changes.isEmpty())) {
      read(false);
    }
  }

  /** Reloads at an operator's request, removals included. */
  public synchronized ReloadStatus reload() {
    read(true);
    return status;
  }

  private void read(boolean explicit) {
    WatchedFiles files = runningFiles.next();
    ReloadStatus before = status;
    ConfigurableEnvironment settings = running;
    try {
      settings = EnvironmentLoader.load(startup, files);
      status = load(settings, files, explicit);
    } catch (RuntimeException e) {
      status = failed(new SettingLocator(settings).locate(target.explain(e)));
    } catch (StackOverflowError _) {
      // Parsers recurse, so this is a fault of the file.
      status = failed("a setting is nested too deeply");
    }
    lastRead = files;
    lastChanges = Map.of();
    if (status.problem() != null && !Objects.equals(status.problem(), before.problem())) {
      log.warn("Settings not reloaded; the running configuration stays: {}", status.problem());
    }
    if (!status.restartRequired().isEmpty()
        && !status.restartRequired().equals(before.restartRequired())) {
      log.warn("These changed settings need a restart: {}", status.restartRequired());
    }
  }

  private ReloadStatus load(
      ConfigurableEnvironment settings, WatchedFiles files, boolean explicit) {
    try (ReloadTarget.Prepared change = target.prepare(settings, files)) {
      List<String> restartRequired =
          startupSettings.differences(new StartupSettings(settings, files));
      List<String> removals = explicit ? List.of() : removals(settings, files);
      if (!files.changes().isEmpty()) {
        // Old and new files may have been mixed. The watcher reads them again once they rest.
        return explicit ? failed("a file changed while it was being read; try again") : status;
      }
      if (!removals.isEmpty()) {
        return held(removals);
      }
      SourceChanges sources = change.apply();
      running = settings;
      runningFiles = files;
      log.info(
          "Settings reloaded. Sources added: {}, changed: {}, removed: {}",
          sources.added(),
          sources.changed(),
          sources.removed());
      return new ReloadStatus(
          status.node(),
          State.CURRENT,
          status.watching(),
          now(),
          now(),
          null,
          List.of(),
          restartRequired,
          sources);
    }
  }

  private List<String> removals(ConfigurableEnvironment settings, WatchedFiles files) {
    Set<String> lost =
        runningFiles.changes().keySet().stream().allMatch(ReloadService::isFromKubernetes)
            ? Set.of()
            : new ReloadableSettings(settings).lostSince(new ReloadableSettings(running));
    return Stream.concat(lost.stream(), files.shortenedSecrets().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** The kubelet writes a new directory and swaps this link, so no file is seen half written. */
  private static boolean isFromKubernetes(Path file) {
    return Files.isSymbolicLink(file) && Files.isSymbolicLink(file.resolveSibling("..data"));
  }

  private ReloadStatus held(List<String> removals) {
    String more = removals.size() == 1 ? "" : " and " + (removals.size() - 1) + " more";
    return status.notApplied(
        State.HELD,
        now(),
        "the change removes or cuts short "
            + removals.getFirst()
            + more
            + "; if the files are complete, apply it with POST /api/v1/reload",
        removals);
  }

  private ReloadStatus failed(String problem) {
    return status.notApplied(
        State.FAILED, now(), StringUtils.truncate(problem, MAX_PROBLEM_LENGTH), List.of());
  }

  private Instant now() {
    return Instant.ofEpochMilli(clock.millis());
  }
}
