package io.sluice.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Ends a build with the list of its skipped tests, and of the packages to install. */
public final class SkippedTests {
  /** The depth of {@code datanode/pipe/target/surefire-reports/TEST-*.xml}. */
  private static final int REPORT_DEPTH = 5;

  private SkippedTests() {}

  /** Takes the root of the checkout and the time at which the build began. */
  public static void main(String[] arguments) throws Exception {
    List<String> missing = ExternalProgram.missingPackages(ExternalProgram.inDebian());
    summarize(Path.of(arguments[0]), Instant.parse(arguments[1]), missing)
        .forEach(System.out::println);
  }

  static List<String> summarize(Path root, Instant since, List<String> missingPackages)
      throws Exception {
    DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    Map<String, Integer> counts = new TreeMap<>();
    for (Path report : reports(root, since)) {
      NodeList skipped = parser.parse(report.toFile()).getElementsByTagName("skipped");
      for (int i = 0; i < skipped.getLength(); i++) {
        counts.merge(describe((Element) skipped.item(i)), 1, Integer::sum);
      }
    }
    List<String> lines = new ArrayList<>();
    lines.add(counts.isEmpty() ? "None of the selected tests was skipped." : "SKIPPED TESTS:");
    counts.forEach((description, count) -> lines.add("%4d in %s".formatted(count, description)));
    if (!missingPackages.isEmpty()) {
      lines.add(
          "Some tests of `mvn verify -Pfull` need programs that are missing. On Debian, run:");
      lines.add("  apt-get install " + String.join(" ", missingPackages));
    }
    return lines;
  }

  private static List<Path> reports(Path root, Instant since) throws IOException {
    PathMatcher report = root.getFileSystem().getPathMatcher("glob:**/target/*-reports/TEST-*.xml");
    try (Stream<Path> files =
        Files.find(
            root,
            REPORT_DEPTH,
            (file, attributes) ->
                report.matches(file) && attributes.lastModifiedTime().toInstant().isAfter(since))) {
      return files.toList();
    }
  }

  /** Returns the outermost class and the reason, which is a message or begins a stack trace. */
  private static String describe(Element skipped) {
    String type = ((Element) skipped.getParentNode()).getAttribute("classname");
    String text =
        skipped.hasAttribute("message")
            ? skipped.getAttribute("message")
            : skipped.getTextContent();
    String reason = text.strip().lines().findFirst().orElse("no reason given");
    return type.replaceAll(".*\\.|\\$.*", "")
        + ": "
        + reason.replaceFirst("^(\\S+Exception: )?(Assumption failed: )?", "");
  }
}
