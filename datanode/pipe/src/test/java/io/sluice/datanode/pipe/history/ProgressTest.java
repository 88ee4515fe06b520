package io.sluice.datanode.pipe.history;

import static io.sluice.datanode.pipe.history.Site.HOUR;
import static io.sluice.datanode.pipe.history.Site.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import io.sluice.storage.point.SeriesKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A collector's {@code @sequence} waits for the backlog. */
@Tag("pipes")
class ProgressTest extends SiteCases {
  private static final String PLC = "root.db0.plc";

  @Test
  void aCollectorThatStartsWhileTheBulkWaitsDoesNotOvertakeItsValues() throws Exception {
    open(PRIORITY + " & byte_budget=50kB/day");
    plant.noise(OVEN, 20_000);
    pipe.start();
    site.loop.run(10 * MINUTE);
    plant.noise(ALARM, 1);
    site.loop.run(MINUTE);
    Plant.Write values = plant.noise(PLC + ".pump", 30_000);
    plant.noise(ALARM, 1);
    site.loop.run(MINUTE);
    plant.progress(PLC);

    pipe.alterSink("byte_budget=");
    site.await(
        "the progress",
        HOUR,
        () -> !site.cloud.read(new SeriesKey(PLC, Quality.SEQUENCE), TimeRange.ALL).isEmpty());

    assertThat(plant.hasArrived(values, site.cloud)).isTrue();
    site.deliver(HOUR);
  }

  @Test
  void waitingProgressWithAPriorityDoesNotUseTheLink() throws Exception {
    open(PRIORITY + " & byte_budget=50kB/month");
    pipe.heartbeatEvery(3_600);
    plant.progress(ALARM);
    plant.noise(OVEN, 20_000);
    pipe.start();
    site.loop.run(10 * MINUTE);

    site.loop.every(MINUTE, () -> plant.progress(ALARM));

    assertThat(site.cost(HOUR)).isLessThan(5_000);
  }
}
