package io.sluice.ci;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** What Maven has written about one run of a test class. */
record TestReport(Element suite) {
  /** The depth of {@code datanode/pipe/target/surefire-reports/TEST-*.xml}. */
  private static final int DEPTH = 5;

  static List<TestReport> writtenSince(Path root, Instant since) throws Exception {
    PathMatcher report = root.getFileSystem().getPathMatcher("glob:**/target/*-reports/TEST-*.xml");
    DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    List<TestReport> reports = new ArrayList<>();
    try (Stream<Path> files =
        Files.find(
            root,
            DEPTH,
            (file, attributes) ->
                report.matches(file) && attributes.lastModifiedTime().toInstant().isAfter(since))) {
      for (Path file : files.toList()) {
        reports.add(new TestReport(parser.parse(file.toFile()).getDocumentElement()));
      }
    }
    return reports;
  }

  Stream<Element> elements(String tag) {
    NodeList found = suite.getElementsByTagName(tag);
    return IntStream.range(0, found.getLength()).mapToObj(i -> (Element) found.item(i));
  }

  String name() {
    return suite.getAttribute("name");
  }

  int seconds() {
    return (int)
        Math.max(1, Math.round(Double.parseDouble(suite.getAttribute("time").replace(",", ""))));
  }

  boolean passed() {
    return Stream.of("failure", "error", "skipped").flatMap(this::elements).findAny().isEmpty();
  }
}
