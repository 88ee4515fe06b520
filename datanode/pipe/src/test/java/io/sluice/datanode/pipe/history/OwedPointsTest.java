package io.sluice.datanode.pipe.history;

import static io.sluice.datanode.pipe.history.Site.HOUR;
import static io.sluice.datanode.pipe.history.Site.MINUTE;
import static io.sluice.datanode.pipe.history.Site.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.compact.Excess;
import io.sluice.storage.region.compact.ExpiryPlan;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.compact.UnsentDropPlan;
import io.sluice.storage.region.defer.Gap;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.sync.sender.report.Shipped;
import io.sluice.sync.sender.sim.LinkProfile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Points that a pipe has passed and still owes meet full disks, TTLs, quarantines and restores. */
@Tag("pipes")
@Tag("essential")
class OwedPointsTest extends SiteCases {
  @ParameterizedTest
  @ValueSource(strings = {IN_ORDER, LIVE})
  void aFileThatAHistoryNeedsIsDroppedAsALossOfThatPipe(String sink) throws Exception {
    startWithoutOven(sink);
    pipe.select("root.**");
    site.loop.run(5 * SECOND);

    UnsentDropPlan plan = dropForSpace(Long.MIN_VALUE).orElseThrow();

    assertThat(plan.unsent()).hasSize(1);
    assertThat(plan.pipes()).containsExactly(1L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDeliveredCorrectionStaysOnDiskUntilTheGapHasPassedItsPoint(boolean collects)
      throws Exception {
    open(LIVE);
    if (collects) {
      plant.progress(OVEN);
    }
    plant.noise("root.db0.mill", 30_000);
    Plant.Write wrong = plant.noise(OVEN, 1_000);
    site.edge.flush();
    pipe.start();
    site.loop.run(3 * SECOND);
    plant.correct(wrong, site.edge);
    site.loop.run(4 * SECOND);
    site.edge.flush();
    site.loop.run(4 * SECOND);

    dropForSpace(wrong.times().first() + 1)
        .ifPresent(plan -> edge().apply(new LogEntry.DropUnsent(plan.drop(1, 1))));
    site.edge.flush();

    site.deliver(HOUR);
  }

  @ParameterizedTest
  @ValueSource(strings = {IN_ORDER, LIVE})
  void theAddedHistoryOfAQuarantinedSeriesDoesNotExpire(String sink) throws Exception {
    startWithoutOven(sink);
    DirectRegion cloud = site.cloud.region(OVEN);
    cloud.apply(
        new LogEntry.CreateSeries(
            List.of(Writes.series(OVEN, "s1000", TSDataType.BOOLEAN)), false));
    pipe.select("root.**");
    site.loop.run(MINUTE);
    RegionImage image = edge().image();
    assertThat(image.quarantine().of(1).held()).hasSize(1);

    Shipped at = pipe.shipped(edge());
    var floor = PipeFloor.of(image, 1, at.position(), at.begunTo(), true, Set.of());
    long unneeded = ExpiryPlan.lastUnneeded(image, List.of(floor), edge().durableIndex());
    ExpiryPlan.removal(image.files(), unneeded, pipe.epochMs()).ifPresent(edge()::apply);
    site.edge.flush();

    cloud.apply(new LogEntry.DeleteSeries(List.of(PathPattern.parse(OVEN + ".*"))));
    edge().apply(new LogEntry.Rejoin(1));
    site.deliver(HOUR);
  }

  @Test
  void aQuarantinedSeriesGetsTheDeletionsThatItMissedWhileUnselected() throws Exception {
    open(IN_ORDER);
    Plant.Write deleted = plant.noise(OVEN, 100);
    pipe.start();
    site.deliver(MINUTE);
    edge()
        .apply(
            new LogEntry.QuarantineSeries(
                1,
                pipe.shipped(edge()).passedTo() + 1,
                1,
                List.of(new SeriesConflict(OVEN, "s1000", "another type"))));
    pipe.select(ALARM + ".*");
    site.loop.run(MINUTE);
    plant.delete(deleted);
    pipe.select("root.**");
    site.loop.run(MINUTE);

    edge().apply(new LogEntry.Rejoin(1));
    site.deliver(HOUR);
  }

  @Test
  void aGapThatIsDividedBetweenTheMergedFilesOfTwoRoutesSendsBoth() throws Exception {
    open(LIVE);
    try (var origin = new VirtualNode(site.loop, site.edge.home, "origin");
        var inbound =
            new VirtualPipe(
                site.loop, origin, site.edge, LinkProfile.BROADBAND, Optional.empty())) {
      var relayed = new Plant(site.loop, origin);
      inbound.start();
      writeAFileOfEachRoute(relayed, 20_000);
      pipe.start();
      site.loop.run(3 * SECOND);
      writeAFileOfEachRoute(relayed, 1);
      site.loop.run(5 * SECOND);
      site.cloud.region(OVEN).backUp();
      site.deliver(HOUR);
      site.loop.run(MINUTE);
      edge().mergeAll();

      long restoredAt = edge().state().appliedIndex();
      Predicate<Gap> betweenFiles =
          gap ->
              gap.lastIndex() > restoredAt
                  && !gap.isFinishedAt(Gap.OPEN)
                  && gap.doneTo(Gap.OPEN) >= gap.upTo();
      edge()
          .onAdvance(
              () -> {
                if (edge().image().deferralsOf(1).gaps().stream().anyMatch(betweenFiles)) {
                  pipe.alterSink(PRIORITY);
                }
              });
      site.restoreCloud(OVEN);
      plant.noise(OVEN, 1);

      site.deliver(HOUR);
      assertThat(pipe.order().priorities()).isNotEmpty();
      relayed.assertEqualTo(site.cloud);
    }
  }

  private void writeAFileOfEachRoute(Plant relayed, int ownRows) {
    plant.noise(OVEN, ownRows);
    site.edge.flush();
    relayed.noise(ALARM, 10);
    site.loop.run(5 * SECOND);
    site.edge.flush();
  }

  private void startWithoutOven(String sink) throws IOException {
    open(sink);
    pipe.select(ALARM + ".*");
    plant.noise(OVEN, 15_000);
    plant.noise(ALARM, 1);
    site.edge.flush();
    pipe.start();
    site.loop.run(MINUTE);
  }

  /** Plans for a full disk, with a second pipe that has sent everything. */
  private Optional<UnsentDropPlan> dropForSpace(long expiredBefore) {
    RegionImage image = edge().image();
    Map<Long, Long> positions = Map.of(1L, pipe.shipped(edge()).passedTo(), 2L, image.index());
    var excess = new Excess(positions, RegionImage.NOTHING, 1, expiredBefore > Long.MIN_VALUE);
    return Optional.ofNullable(
        UnsentDropPlan.of(image, image, edge().durableIndex(), excess, expiredBefore));
  }

  private DirectRegion edge() {
    return site.edge.region(OVEN);
  }
}
