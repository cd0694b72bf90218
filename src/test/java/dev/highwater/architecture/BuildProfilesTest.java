package dev.highwater.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/**
 * Checks the Maven profiles, because Maven only warns about an unknown profile and silently ignores
 * a misplaced one.
 */
@Tag("fast")
class BuildProfilesTest {
  private static final Pattern NAMED = Pattern.compile("mvnw [^`\\n]*?-P ?([\\w-]+)");

  @Test
  void everyDocumentedProfileExists() throws Exception {
    Set<String> named = new TreeSet<>();
    for (Path page : pages()) {
      NAMED
          .matcher(Files.readString(page))
          .results()
          .map((MatchResult found) -> found.group(1))
          .forEach(named::add);
    }

    assertThat(named).contains("endurance", "format", "full");
    assertThat(ids("/project/profiles/profile/id")).containsAll(named);
  }

  @Test
  void noProfileIsMisplaced() throws Exception {
    assertThat(ids("//profile/id")).isEqualTo(ids("/project/profiles/profile/id"));
  }

  private static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>();
    try (Stream<Path> beside = Files.list(Path.of("."));
        Stream<Path> docs = Files.walk(Path.of("docs"))) {
      Stream.concat(beside, docs)
          .filter(file -> file.toString().endsWith(".md"))
          .forEach(pages::add);
    }
    return pages;
  }

  private static List<String> ids(String path) throws Exception {
    Document pom =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(Path.of("pom.xml").toFile());
    var found =
        (NodeList)
            XPathFactory.newInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < found.getLength(); i++) {
      ids.add(found.item(i).getTextContent());
    }
    return ids;
  }
}
