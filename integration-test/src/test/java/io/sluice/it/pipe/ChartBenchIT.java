package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Build;
import io.sluice.tools.bench.ChartBench;
import io.sluice.tools.bench.ChartFleet;
import io.sluice.tools.bench.RunningHoursBench;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The benchmark returns figures only if every chart has the right values. */
@Tag("queries")
class ChartBenchIT {
  @Test
  @Tag("long")
  void measuresTheFourCharts() throws Exception {
    var fleet = new ChartFleet(3, 2, System.currentTimeMillis());

    List<String> table = new ChartBench(fleet, kind -> true, 0, 1).run(Build.launcher());

    assertThat(String.join(" ", table).replaceAll(" +", " "))
        .containsSubsequence(
            "averages_of_a_site 24 ",
            "averages_of_each_site 72 ",
            "maxima_of_the_fleet 24 ",
            "latest_of_the_fleet 300 ");
  }

  @Test
  @Tag("long")
  void measuresTheRunningHours() throws Exception {
    List<String> table = new RunningHoursBench(2, 40, 0, 1).run(Build.launcher());

    assertThat(String.join(" ", table).replaceAll(" +", " "))
        .containsSubsequence("held_running_hours 40 ", "of 3 days", "of 40 days");
  }
}
