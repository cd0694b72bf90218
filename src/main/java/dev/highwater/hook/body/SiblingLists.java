package dev.highwater.hook.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.hook.DedupeKey;
import java.io.ByteArrayOutputStream;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the lists of a form that a key does not read, but whose items look like its events: with
 * the path {@code opens.0.id}, those of {@code clicks=[{"id":9}]} or {@code clicks[0][id]=9}. Other
 * lists are left out, since they may change from one retry to the next.
 */
public final class SiblingLists {
  private static final Pattern INDEX =
      Pattern.compile("\\[[0-9]{0,20}]|(?:^|\\.)[0-9]{1,20}(?=$|[.\\[])");

  private SiblingLists() {}

  /**
   * Two hashes for each such field, of which a form has a bounded number; empty if there is none.
   *
   * @param paths each leads through the first item of a list
   */
  public static byte[] hashesIn(LazyDecodedBody body, List<List<String>> paths) {
    List<FormField> fields = body.form().lenientFields();
    if (fields == null) {
      return new byte[0];
    }
    List<FormField> read = paths.stream().map(path -> FormPaths.enteredBy(fields, path)).toList();
    var hashes = new ByteArrayOutputStream();
    for (FormField field : fields) {
      if (!read.contains(field)
          && paths.stream().allMatch(path -> field.indexAfter(listOf(path)) == null)
          && paths.stream().anyMatch(path -> hasItemLike(path, field))) {
        hashes.writeBytes(DedupeKey.sha256(field.name().getBytes(UTF_8)));
        hashes.writeBytes(DedupeKey.sha256(field.document().text().bytes()));
      }
    }
    return hashes.toByteArray();
  }

  /** Whether the body is a form with such a list for any of the paths that lead through a list. */
  public static boolean existIn(LazyDecodedBody body, Collection<List<String>> paths) {
    List<List<String>> listPaths = paths.stream().filter(Batch::isListPath).toList();
    return !listPaths.isEmpty() && hashesIn(body, listPaths).length > 0;
  }

  private static List<String> listOf(List<String> path) {
    return path.subList(0, path.indexOf(Batch.FIRST));
  }

  private static boolean hasItemLike(List<String> path, FormField field) {
    List<String> fromIndex = path.subList(path.indexOf(Batch.FIRST), path.size());
    Matcher index = INDEX.matcher(field.name());
    if (!index.find()) {
      return field.scan(fromIndex).text() != null;
    }
    String item = field.name().substring(0, index.end());
    List<String> own = Stream.concat(Stream.of(item), fromIndex.stream().skip(1)).toList();
    int steps = field.stepsMatched(own);
    return steps > 0 && field.scan(own.subList(steps, own.size())).text() != null;
  }
}
