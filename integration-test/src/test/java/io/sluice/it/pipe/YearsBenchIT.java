package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Build;
import io.sluice.tools.bench.YearsBench;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import picocli.CommandLine;

/** The benchmark prints figures only if the node has all points that have not expired. */
@EnabledOnOs(OS.LINUX)
@Tag("storage")
class YearsBenchIT {
  private final StringWriter printed = new StringWriter();

  private int bench(String arguments) {
    return new CommandLine(new YearsBench(new PrintWriter(printed, true), Build.launcher()))
        .execute(arguments.split(" ", -1));
  }

  @Test
  @Tag("long")
  void reportsOneSizeAndTenTimesThatSize() {
    assertThat(bench("--fleets 2 --series 10 --points 120 --batch 4 --heap 256m")).isZero();
    assertThat(printed.toString())
        .containsSubsequence("\"points\": 120,", "\"points\": 1200,")
        .contains("files_per_gb", "written_per_stored", "heap_mb", "restart_after_kill_s")
        .containsPattern("\"log_mb\": [0-9.]*[1-9]")
        .containsPattern("\"cold_query_read_kb\": [0-9.]*[1-9]");
  }

  @Test
  void rejectsAnAgeOverTheLimit() {
    assertThat(bench("--days 3651")).isEqualTo(2);
  }

  @Test
  void rejectsOptionsOfBothModes() {
    assertThat(bench("--parts SIZE --fleets 1 --series 1 --points 10")).isEqualTo(2);
  }

  @Test
  void rejectsTooFewPoints() {
    assertThat(bench("--fleets 1000 --points 1000000")).isEqualTo(2);
    assertThat(printed.toString()).isEmpty();
  }
}
