package io.sluice.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.ci.JavaSources;
import io.sluice.it.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the links, the table of contents and the vocabulary of the manual. */
class ManualTest {
  private static final Path ROOT = Build.root().toAbsolutePath().normalize();
  private static final Path DOCS = ROOT.resolve("docs");

  /**
   * A link within the repository. Its groups are the file and the anchor, and either can be empty.
   */
  private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)#?([^)]*)\\)");

  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");
  private static final Pattern PAGE_NAME = Pattern.compile("docs/[\\w/.-]+\\.md");

  @Test
  void everyLinkLeadsToAFileAndAHeading() throws IOException {
    List<String> dead = new ArrayList<>();
    for (Path page : pages()) {
      for (MatchResult link : find(LINK, withoutCodeBlocks(page))) {
        Path target = targetOf(page, link);
        String anchor = link.group(2);
        if (!Files.exists(target) || !(anchor.isEmpty() || anchors(target).contains(anchor))) {
          dead.add(ROOT.relativize(page) + ": " + link.group());
        }
      }
    }
    assertThat(dead).isEmpty();
  }

  @Test
  void everyPageIsInATableOfContents() throws IOException {
    Set<Path> listed = new HashSet<>(Set.of(DOCS.resolve("README.md")));
    for (Path page : pages()) {
      if (page.startsWith(DOCS) && page.endsWith("README.md")) {
        find(LINK, withoutCodeBlocks(page)).forEach(link -> listed.add(targetOf(page, link)));
      }
    }
    assertThat(pages())
        .filteredOn(page -> page.startsWith(DOCS) && !listed.contains(page))
        .isEmpty();
  }

  @Test
  void messagesAndCommentsNamePagesThatExist() throws IOException {
    Set<String> named = new TreeSet<>();
    for (Path source : JavaSources.all()) {
      find(PAGE_NAME, Files.readString(source)).forEach(name -> named.add(name.group()));
    }
    assertThat(named).isNotEmpty().allSatisfy(page -> assertThat(ROOT.resolve(page)).exists());
  }

  @Test
  void anEdgeIsNotCalledABox() throws IOException {
    for (Path page : pages()) {
      String prose = withoutCodeBlocks(page).replaceAll("``.*?``|`[^`]*`|]\\([^)]*\\)", "");
      assertThat(prose.lines())
          .as("%s", page)
          .noneMatch(Pattern.compile("\\b[Bb]ox(es)?\\b").asPredicate());
    }
  }

  private static List<Path> pages() throws IOException {
    try (Stream<Path> docs = Files.walk(DOCS)) {
      return Stream.concat(
              docs.filter(file -> file.toString().endsWith(".md")),
              Stream.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md").map(ROOT::resolve))
          .toList();
    }
  }

  private static Path targetOf(Path page, MatchResult link) {
    return link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
  }

  private static List<String> anchors(Path page) throws IOException {
    return find(HEADING, withoutCodeBlocks(page)).stream()
        .map(
            heading ->
                heading
                    .group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\w -]", "")
                    .replace(' ', '-'))
        .toList();
  }

  private static String withoutCodeBlocks(Path page) throws IOException {
    return Files.readString(page).replaceAll("(?s)```.*?```", "");
  }

  private static List<MatchResult> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().toList();
  }
}
