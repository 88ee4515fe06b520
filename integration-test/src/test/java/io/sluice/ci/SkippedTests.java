package io.sluice.ci;

import io.sluice.it.ExternalProgram;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.w3c.dom.Element;

/** Ends a build with the list of its skipped tests, and of the packages to install. */
public final class SkippedTests {
  private SkippedTests() {}

  /** Takes the root of the checkout and the time at which the build began. */
  public static void main(String[] arguments) throws Exception {
    List<String> missing = ExternalProgram.missingPackages(ExternalProgram.inDebian());
    summarize(Path.of(arguments[0]), Instant.parse(arguments[1]), missing)
        .forEach(System.out::println);
  }

  static List<String> summarize(Path root, Instant since, List<String> missingPackages)
      throws Exception {
    Map<String, Integer> counts = new TreeMap<>();
    TestReport.writtenSince(root, since).stream()
        .flatMap(report -> report.elements("skipped"))
        .forEach(skipped -> counts.merge(describe(skipped), 1, Integer::sum));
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
