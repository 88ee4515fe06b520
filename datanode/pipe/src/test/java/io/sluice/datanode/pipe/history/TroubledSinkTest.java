package io.sluice.datanode.pipe.history;

import static io.sluice.datanode.pipe.history.Site.HOUR;
import static io.sluice.datanode.pipe.history.Site.MINUTE;
import static io.sluice.datanode.pipe.history.Site.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.Feature;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.report.FeedReport;
import io.sluice.sync.sender.sim.LinkProfile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules of ADR 92 while a second trouble, such as a restore or a pause, meets the first. */
@Tag("pipes")
class TroubledSinkTest extends SiteCases {
  private static final String BUDGET = " & byte_budget=20kB/month";
  private static final String PAUSE_AT_ONE = " & rate_schedule=daily 01-02 pause";

  @Test
  @Tag("essential")
  void aFullReceiverIsAFailureAlthoughItAcceptsEmptyRanges() throws Exception {
    open(LIVE);
    site.cloud.region(OVEN).full = true;
    pipe.start();
    site.loop.every(SECOND, () -> plant.noise(OVEN, 200));
    site.loop.run(10 * MINUTE);

    assertThat(site.cost(10 * MINUTE)).isLessThan(100_000);
    assertThat(pipe.reports().get(0).health().level()).isEqualTo(Health.Level.ERROR);
  }

  @Test
  @Tag("essential")
  void theBulkThatARestoredReceiverLacksWaitsForTheBudget() throws Exception {
    open(IN_ORDER);
    site.cloud.region(OVEN).backUp();
    plant.noise(OVEN, 10_000);
    site.edge.flush();
    pipe.start();
    site.deliver(MINUTE);
    pipe.alterSink(PRIORITY + BUDGET);
    plant.noise(OVEN, 5_000);
    site.loop.run(MINUTE);
    plant.noise(ALARM, 1);
    site.loop.run(5 * MINUTE);

    site.restoreCloud(OVEN);
    site.expectWithin(5 * SECOND, plant.noise(ALARM, 1));

    assertThat(site.cost(MINUTE)).isLessThan(10_000);
    pipe.alterSink("byte_budget=");
    site.deliver(HOUR);
  }

  @Test
  @Tag("essential")
  void anAlarmOvertakesTheSlicesThatARestoredReceiverLacks() throws Exception {
    open(PRIORITY);
    pipe.select(ALARM + ".*");
    plant.noise(OVEN, 9_000);
    site.edge.flush();
    pipe.start();
    site.loop.run(MINUTE);
    site.cloud.region(OVEN).backUp();
    pipe.select("root.**");
    site.deliver(HOUR);

    site.restoreCloud(OVEN);
    site.expectWithin(5 * SECOND, plant.noise(ALARM, 1));
    site.deliver(HOUR);
  }

  @Test
  @Tag("essential")
  void pausedFeedsDoNotDelayTheFirstHeartbeatAfterAnOutage() throws Exception {
    open(IN_ORDER);
    IntStream.range(0, 5).forEach(number -> plant.noise("root.db" + number + ".oven", 1));
    pipe.link.goDown();
    pipe.start();
    site.loop.run(MINUTE);
    pipe.alterSink("rate_schedule=daily 00-03 pause");
    site.loop.run(62 * MINUTE);

    pipe.link.comeUp();
    site.await("a heartbeat", 45 * SECOND, () -> pipe.receiver.takeHeartbeat().isPresent());
  }

  @Test
  @Tag("essential")
  void anAlarmFollowsAPauseThatEndedDuringAnOutage() throws Exception {
    useUpBudget(BOTH + PAUSE_AT_ONE);
    site.loop.run(45 * MINUTE);
    pipe.link.goDown();
    Plant.Write alarm = plant.noise(ALARM, 1);
    site.loop.run(70 * MINUTE + 10 * SECOND);

    pipe.link.comeUp();
    site.await("the alarm", 5 * SECOND, () -> plant.hasArrived(alarm, site.cloud));
  }

  @Test
  @Tag("essential")
  void aFeedWhoseBulkWaitsHasNotCaughtUpDuringAPause() throws Exception {
    useUpBudget(PRIORITY + PAUSE_AT_ONE);
    plant.noise("root.db1.oven", 100);
    site.loop.run(HOUR);

    assertThat(pipe.reports()).hasSize(2).noneMatch(FeedReport::caughtUp);
  }

  @Test
  @Tag("essential")
  void aGapThatCannotBeDividedDuringAnUpgradeCostsNothing() throws Exception {
    useUpBudget(LIVE);
    site.edge.region(OVEN).features.remove(Feature.DIVISIBLE_BACKLOGS);
    pipe.alterSink(PRIORITY);

    assertThat(site.cost(10 * MINUTE)).isLessThan(8_000);
  }

  @Test
  @Tag("essential")
  void aQuarantinedPrioritySeriesCostsNothing() throws Exception {
    useUpBudget(PRIORITY);
    site.edge
        .region(ALARM)
        .apply(
            new LogEntry.QuarantineSeries(
                1, 1, 1, List.of(new SeriesConflict(ALARM, "s1000", "another type"))));
    site.loop.every(SECOND, () -> plant.noise(ALARM, 1));

    assertThat(site.cost(10 * MINUTE)).isLessThan(8_000);
  }

  @Test
  @Tag("essential")
  void reorderingOverlappingPrioritiesRepeatsNothing() throws Exception {
    open(LIVE);
    List<String> patterns = new ArrayList<>();
    for (int number = 0; number < 4; number++) {
      patterns.addAll(List.of(OVEN + number + ".**", "root.**.s100" + number));
      plant.noise(OVEN + number, 5_000);
    }
    site.edge.flush();
    pipe.start();
    for (int change = 0; change < 3; change++) {
      pipe.alterSink("priority=" + String.join(",", patterns));
      site.loop.run(5 * SECOND);
      Collections.reverse(patterns);
    }

    site.deliver(HOUR);
    assertThat(pipe.receiver.contentBytes()).isLessThan(180_000);
  }

  @Test
  @Tag("essential")
  void newBulkRowsOvertakeTheBacklogOfARenewedBudget() throws Exception {
    useUpBudget(BOTH);
    plant.noise(OVEN, 20_000);
    plant.noise(ALARM, 1);
    site.loop.run(MINUTE);

    pipe.alterSink("byte_budget=");
    expectCurrentRows();
  }

  @Test
  void theBulkWaitsOnlyWhileTheLinkIsTooSlowForIt() throws Exception {
    open(BOTH);
    pipe.start();
    site.loop.run(10 * SECOND);
    Runnable stop = site.loop.every(SECOND, () -> plant.noise(OVEN, 500));
    site.loop.run(10 * SECOND);
    pipe.link.changeRate(2_000);
    plant.noise("root.db0.mill", 150_000);
    site.loop.run(3 * MINUTE);
    assertThat(site.edge.region(OVEN).image().files()).hasSizeLessThan(20);
    assertThat(pipe.reports().get(0).liveLagMs(site.loop.nowMs()).orElseThrow())
        .isGreaterThan(10 * SECOND);

    pipe.link.changeRate(6_000);
    site.loop.run(2 * MINUTE);
    expectCurrentRows();
    stop.run();
    site.deliver(HOUR);
  }

  private void expectCurrentRows() {
    for (int second = 0; second < 10; second++) {
      site.loop.run(SECOND);
      site.expectWithin(5 * SECOND, plant.noise(OVEN, 1));
    }
    site.loop.run(5 * SECOND);
    assertThat(pipe.reports()).allMatch(FeedReport::hasGap);
  }

  @Test
  @Tag("essential")
  void anAlarmOvertakesABurstOnALinkThatWasFast() throws Exception {
    open(BOTH);
    pipe.link.changeRate(10_000_000);
    pipe.start();
    site.loop.every(SECOND, () -> plant.noise(OVEN, 100));
    for (int write = 0; write < 20; write++) {
      plant.noise(OVEN, 5_000);
      site.loop.run(SECOND);
    }
    pipe.link.changeRate(8_000);
    site.loop.run(10 * SECOND);

    IntStream.range(0, 5).forEach(write -> plant.noise(OVEN, 3_000));
    site.expectWithin(5 * SECOND, plant.noise(ALARM, 1));
    site.loop.run(5 * SECOND);
  }

  @Test
  @Tag("essential")
  void aWriteThatOutlastsAConnectionContinuesAsAFile() throws Exception {
    open(LinkProfile.MOBILE.resetAfter(4 * SECOND), IN_ORDER, Optional.empty());
    plant.noise(OVEN, 10_000);
    pipe.start();

    site.deliver(MINUTE);
    assertThat(pipe.link.bytes()).isLessThan(130_000);
  }

  private void useUpBudget(String sink) throws IOException {
    open(sink + BUDGET);
    plant.noise(OVEN, 10_000);
    site.edge.flush();
    pipe.start();
    site.loop.run(5 * MINUTE);
    assertThat(pipe.usedUp()).isTrue();
  }
}
