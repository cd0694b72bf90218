package dev.highwater.durability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.store.DiskFaultInjector;
import dev.highwater.testing.HighwaterProcess;
import dev.highwater.testing.HookSender;
import dev.highwater.testing.RecordingSink;
import dev.highwater.testing.RecordingSink.Delivery;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** Runs the jar with disk fault injection, one source, a sender and a recording sink. */
final class FaultyDiskFixture implements AutoCloseable {
  private static final String SOURCE = "shop";

  private final Path home;
  private final DiskFaultInjector disk;
  private final HookSender sender;
  private final RecordingSink sink;
  private final List<HighwaterProcess> started = new ArrayList<>();

  private FaultyDiskFixture(Path home, DiskFaultInjector disk, long seed) throws IOException {
    this.home = home;
    this.disk = disk;
    this.sender = new HookSender(seed);
    this.sink = new RecordingSink();
  }

  /**
   * Starts the jar, or skips the test if faults cannot be injected.
   *
   * @param seed seeds the request bodies
   */
  static FaultyDiskFixture start(Path home, long seed) throws IOException {
    var disk = DiskFaultInjector.build(home);
    Assumptions.assumeTrue(disk.isPresent(), "gcc is needed");
    var rig = new FaultyDiskFixture(home, disk.orElseThrow(), seed);
    try {
      HighwaterProcess.configure(
          home,
          """
          sources:
            %s:
              type: none
              dedupe: {header: x-id}
              sinks:
                - {name: out, type: http, url: "%s", retry: {base: 200ms, max: 1s}}
          """
              .formatted(SOURCE, rig.sink.url()));
      rig.restart();
      return rig;
    } catch (Throwable e) {
      rig.close();
      throw e;
    }
  }

  /** Adds a notification target to the running process. */
  void sendNotificationsTo(String url) throws IOException {
    Files.writeString(
        home.resolve("application.properties"), "highwater.notifications.targets.ops.url=" + url);
  }

  /** Starts a new process on the same data directory. */
  HighwaterProcess restart() throws IOException {
    var again = HighwaterProcess.start(home, disk.environment());
    started.add(again);
    return again;
  }

  /** The process that was started last. */
  HighwaterProcess highwater() {
    return started.getLast();
  }

  DiskFaultInjector disk() {
    return disk;
  }

  HookSender sender() {
    return sender;
  }

  RecordingSink sink() {
    return sink;
  }

  /** The source's webhook URL. */
  URI hooks() {
    return highwater().webhookUrl(SOURCE);
  }

  /**
   * Waits for the deliveries and checks them. No process died between a delivery and its record, so
   * duplicates fail too.
   */
  void assertDeliveries() {
    highwater().awaitEverythingDelivered();
    sender.assertDeliveredTo(sink);
    assertThat(sink.deliveries()).extracting(Delivery::key).doesNotHaveDuplicates();
  }

  @Override
  public void close() {
    sender.close();
    sink.close();
    started.forEach(HighwaterProcess::close);
  }
}
