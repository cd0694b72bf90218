package dev.highwater.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that links in and to the documentation resolve, including their anchors. */
@Tag("fast")
class LinksTest {
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
  private static final Pattern POINTER =
      Pattern.compile("(?<![\\w/-])docs/[\\w./-]+\\.md(#[\\w-]+)?");
  private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.+?) *$");
  private static final Pattern CODE =
      Pattern.compile("(?ms)^ *```.*?^ *```|^ {4}[^\\n]*$|`[^`\\n]*`");

  @Test
  void everyRelativeLinkResolves() throws IOException {
    List<Path> pages = new ArrayList<>(markdownFiles(Path.of("."), 1));
    pages.addAll(markdownFiles(Path.of("docs"), Integer.MAX_VALUE));
    pages.addAll(markdownFiles(Path.of("helm"), Integer.MAX_VALUE));
    assertThat(pages).hasSizeGreaterThan(20);
    List<String> broken = new ArrayList<>();
    for (Path page : pages) {
      String text = CODE.matcher(Files.readString(page)).replaceAll("");
      for (var link : LINK.matcher(text).results().toList()) {
        String target = link.group(1);
        if (!target.matches("[a-z]+:.*") && !resolves(page, target)) {
          broken.add(page + ": " + target);
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void whatMessagesAlertsAndTheChartPointToResolves() throws IOException {
    Set<String> targets = new TreeSet<>();
    for (String directory : List.of("src/main", "helm", "release", "image")) {
      try (Stream<Path> files = Files.walk(Path.of(directory))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          POINTER
              .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
              .results()
              .forEach(pointer -> targets.add(pointer.group()));
        }
      }
    }
    assertThat(unresolved(targets)).isEmpty();
  }

  /** Takes paths from the root of the repository. */
  private static List<String> unresolved(Collection<String> targets) throws IOException {
    assertThat(targets).hasSizeGreaterThan(20);
    List<String> broken = new ArrayList<>();
    for (String target : targets) {
      if (!resolves(Path.of("README.md"), target)) {
        broken.add(target);
      }
    }
    return broken;
  }

  private static List<Path> markdownFiles(Path directory, int depth) throws IOException {
    try (Stream<Path> files = Files.walk(directory, depth)) {
      return files.filter(path -> path.toString().endsWith(".md")).toList();
    }
  }

  private static boolean resolves(Path page, String target) throws IOException {
    String[] parts = target.split("#", 2);
    Path file = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
    return Files.exists(file)
        && (parts.length == 1 || anchorsOf(Files.readString(file)).contains(parts[1]));
  }

  /** Derives anchors as GitHub does: words joined by dashes, duplicates numbered. */
  private static Set<String> anchorsOf(String page) {
    Set<String> anchors = new TreeSet<>();
    Map<String, Integer> seen = new HashMap<>();
    for (var heading :
        HEADING.matcher(page.replaceAll("(?ms)^```.*?^```", "")).results().toList()) {
      String words = heading.group(1).replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1");
      String anchor =
          words.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
      int before = seen.merge(anchor, 1, Integer::sum) - 1;
      anchors.add(before == 0 ? anchor : anchor + "-" + before);
    }
    return anchors;
  }
}
