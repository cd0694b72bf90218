package dev.highwater.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Readers copy an example's dedupe key, and a wrong one drops their events without a trace. */
@Tag("fast")
class DedupeExamplesTest {
  private static final Pattern KEY =
      Pattern.compile("(?:dedupe|event-key):\\s+\\{?body: \"?([^\\s,}\"]+)");

  /** With many senders, {@code id} names the payment or order that several events are about. */
  @Test
  void aKeyOfOneFieldNamesTheEvent() throws IOException {
    List<Path> pages = new ArrayList<>(List.of(Path.of("README.md")));
    try (Stream<Path> files = Files.walk(Path.of("docs"))) {
      // The upgrade pages quote the settings that must go.
      files
          .filter(file -> file.toString().endsWith(".md") && !file.startsWith("docs/upgrade"))
          .forEach(pages::add);
    }

    List<String> keys = new ArrayList<>();
    for (Path page : pages) {
      KEY.matcher(Files.readString(page))
          .results()
          .forEach(key -> keys.add(page + ": " + key.group(1)));
    }

    assertThat(keys).isNotEmpty().allMatch(key -> key.matches(".*event[._]id"));
  }
}
