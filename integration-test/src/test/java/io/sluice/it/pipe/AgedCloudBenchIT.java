package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Build;
import io.sluice.tools.bench.YearsBench;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import picocli.CommandLine;

/** The benchmark prints its table only if every answer equals that from the raw points. */
@EnabledOnOs(OS.LINUX)
@Tag("storage")
class AgedCloudBenchIT {
  private final StringWriter printed = new StringWriter();

  private void bench(String arguments) {
    var bench = new YearsBench(new PrintWriter(printed, true), Build.launcher());
    assertThat(new CommandLine(bench).execute(arguments.split(" ", -1))).isZero();
  }

  private double figure(String title) {
    List<String> rows = printed.toString().lines().filter(row -> row.contains(title)).toList();
    assertThat(rows).hasSize(1);
    return Double.parseDouble(rows.get(0).split("\\|", -1)[2].strip());
  }

  @Test
  @Tag("long")
  void aChartOfTheLastYearReadsRollups() {
    bench("--parts AGED --sites 2 --days 400 --rounds 1 --idle-seconds 1 --heap 512m");

    assertThat(figure("Thousands of files")).isEqualTo(2.4);
    assertThat(figure("over 365 days, cold, MB read")).isBetween(0.3, 3.0);
    assertThat(figure("of its first day, cold, MB read")).isBetween(0.01, 2.0);
  }

  @Test
  @Tag("long")
  void theNodeKeepsItsOtherPointsThroughDeletionsAndStarts() {
    bench("--parts DELETIONS --rounds 1 --heap 512m");

    assertThat(figure("after 300 deletions")).isPositive();
  }

  @Test
  @Tag("long")
  void theMixKeepsEveryBitInLittleSpace() {
    bench("--parts SIZE --heap 512m");

    assertThat(figure("bytes per point")).isBetween(0.5, 1.1);
  }
}
