package dev.highwater.retention.archive;

import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.UploadContent;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/**
 * Records the last segment of each generation that has ended, as an empty object under {@code
 * ends/} and the segment's name. A restored store goes on from its backup's position, so the next
 * generation's names do not show how far the one before it had got.
 */
final class GenerationEnds {
  private static final String FOLDER = "ends/";

  private GenerationEnds() {}

  /** Records those before the current generation. Call once no other node writes there. */
  static void record(ObjectStore objects, long current) throws IOException {
    if (current == 1) {
      return;
    }
    List<SegmentName> recorded = list(objects);
    for (SegmentName last : SegmentName.lastOfEachGeneration(objects, 1)) {
      if (last.generation() < current && !recorded.contains(last)) {
        objects.putIfAbsent(FOLDER + last, UploadContent.of(new byte[0]));
      }
    }
  }

  static List<SegmentName> list(ObjectStore objects) throws IOException {
    return objects.list(FOLDER).stream()
        .map(name -> SegmentName.parse(name.substring(FOLDER.length())))
        .filter(Objects::nonNull)
        .toList();
  }
}
