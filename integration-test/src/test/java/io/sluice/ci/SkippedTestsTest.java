package io.sluice.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SkippedTestsTest {
  private static final Instant WRITTEN = Instant.parse("2026-01-01T12:00:00Z");

  @TempDir Path root;

  @BeforeEach
  void writeReport() throws IOException {
    Path report = root.resolve("datanode/pipe/target/failsafe-reports/TEST-a.PageIT.xml");
    Files.createDirectories(report.getParent());
    Files.writeString(
        report,
        """
        <testsuite>
          <testcase classname="a.PageIT"/>
          <testcase classname="a.PageIT$Login">
            <skipped message="Assumption failed: not installed: chromium"/>
          </testcase>
          <testcase classname="a.PageIT">
            <skipped>org.opentest4j.TestAbortedException: Assumption failed: not installed: chromium
              at a.PageIT.open(PageIT.java:1)</skipped>
          </testcase>
        </testsuite>
        """);
    Files.setLastModifiedTime(report, FileTime.from(WRITTEN));
  }

  @Test
  void countsSkipsByClassAndReasonAndNamesThePackages() throws Exception {
    assertThat(SkippedTests.summarize(root, WRITTEN.minusSeconds(1), List.of("chromium", "curl")))
        .startsWith("SKIPPED TESTS:", "   2 in PageIT: not installed: chromium")
        .endsWith("  apt-get install chromium curl");
  }

  @Test
  void ignoresTheReportsOfEarlierBuilds() throws Exception {
    assertThat(SkippedTests.summarize(root, WRITTEN.plusSeconds(1), List.of()))
        .containsExactly("None of the selected tests was skipped.");
  }
}
