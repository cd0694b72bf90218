package dev.highwater.retention.archive;

import dev.highwater.net.OutboundProxy;
import dev.highwater.retention.objectstore.BackupOrArchiveVerifier;
import dev.highwater.retention.objectstore.ColdObjectException;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.StorageLocation;
import dev.highwater.store.encryption.Keyring;
import dev.highwater.store.encryption.MissingKeyException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.springframework.boot.context.properties.EnableConfigurationProperties;

/** Reads every archive segment and reports unreadable ones and gaps. The node may be running. */
@EnableConfigurationProperties(ArchiveProperties.class)
public final class ArchiveVerifier implements BackupOrArchiveVerifier {
  /** During an outage, every remaining segment would wait for its timeouts. */
  private static final int MAX_FAILURES_IN_A_ROW = 10;

  private final ArchiveProperties settings;
  private final Keyring keyring;
  private final OutboundProxy proxy;

  ArchiveVerifier(ArchiveProperties settings, Keyring keyring, OutboundProxy proxy) {
    this.proxy = proxy;
    this.settings = settings;
    this.keyring = keyring;
  }

  @Override
  public boolean run(Consumer<String> output, LongConsumer progress) throws IOException {
    StorageLocation location = settings.location();
    if (location == null) {
      throw new IOException("highwater.archive.to is not set, so there is no archive");
    }
    try (ObjectStore objects = location.open(settings.s3(), proxy)) {
      return verify(objects, output, progress);
    }
  }

  private boolean verify(ObjectStore objects, Consumer<String> output, LongConsumer progress)
      throws IOException {
    List<SegmentName> names = SegmentName.list(objects);
    if (names.isEmpty()) {
      output.accept("There is no archive segment in " + objects + ". Check highwater.archive.to.");
      return false;
    }
    SegmentName oldest = names.getFirst();
    if (oldest.first() > 1) {
      output.accept(
          "The archive begins at seq %d (%s). Any earlier segments have expired or were deleted."
              .formatted(oldest.first(), Instant.ofEpochMilli(oldest.from())));
    }
    long faults = 0;
    for (SegmentGap gap : SegmentGap.in(objects, names)) {
      output.accept("- " + gap + " of generation " + gap.before().generation() + " are missing");
      faults++;
    }
    long hooks = 0;
    long bytes = 0;
    int failuresInARow = 0;
    List<SegmentName> cold = new ArrayList<>();
    Map<SegmentName, IOException> vanished = new LinkedHashMap<>();
    for (SegmentName name : names) {
      try {
        bytes += read(objects, name);
        hooks += name.hooks();
        failuresInARow = 0;
      } catch (ColdObjectException _) {
        cold.add(name);
      } catch (FileNotFoundException e) {
        vanished.put(name, e);
      } catch (UnreadableSegmentException e) {
        output.accept("- " + e.getMessage());
        faults++;
      } catch (IOException e) {
        if (e.getCause() instanceof MissingKeyException) {
          throw e;
        }
        output.accept(faultOf(name, e));
        faults++;
        if (++failuresInARow == MAX_FAILURES_IN_A_ROW) {
          throw new IOException(failuresInARow + " segments in a row failed: " + e.getMessage(), e);
        }
      }
      progress.accept(bytes);
    }
    int expired = removeExpired(objects, vanished.keySet());
    if (expired > 0) {
      output.accept("%,d segments expired during the check".formatted(expired));
    }
    vanished.forEach((name, failure) -> output.accept(faultOf(name, failure)));
    faults += vanished.size();
    int files = names.size() - expired;
    String verdict = faults + " faults";
    if (!cold.isEmpty()) {
      output.accept(
          "- %,d segments are in cold storage and must be restored in S3 to be read, from %s to %s"
              .formatted(cold.size(), cold.getFirst(), cold.getLast()));
      verdict += ", " + cold.size() + " not checked";
    }
    boolean intact = faults == 0 && cold.isEmpty();
    output.accept(
        "%,d files in %s, %,d hooks, %,d bytes: %s"
            .formatted(files, objects, hooks, bytes, intact ? "intact" : verdict));
    return intact && files > 0;
  }

  /** Segments expire oldest first, so one that vanished is lost only if an older one remains. */
  private static int removeExpired(ObjectStore objects, Set<SegmentName> vanished)
      throws IOException {
    if (vanished.isEmpty()) {
      return 0;
    }
    List<SegmentName> remaining = SegmentName.list(objects);
    int before = vanished.size();
    vanished.removeIf(
        name -> remaining.isEmpty() || SegmentName.ORDER.compare(name, remaining.getFirst()) < 0);
    return before - vanished.size();
  }

  private static String faultOf(SegmentName name, IOException failure) {
    String message = String.valueOf(failure.getMessage());
    return "- " + (message.contains(name.toString()) ? "" : name + ": ") + message;
  }

  /** Returns the segment's size in bytes. */
  private long read(ObjectStore objects, SegmentName name) throws IOException {
    // Not a file, as the check may run where it cannot write.
    var data = new SegmentOutputBuffer();
    try (SegmentReader segment = SegmentReader.open(objects, name)) {
      segment.copyVerified(data, keyring);
      var rows = new SegmentRows(name + " in " + objects, name.hooks(), data.open(), keyring);
      while (rows.next() != null) {
        // Decoding verifies each hook's checksum.
      }
      return segment.index().length();
    } finally {
      data.free();
    }
  }
}
