package io.sluice.datanode.collector;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.value.Quality;
import io.sluice.datanode.collector.core.Batch;
import io.sluice.datanode.collector.core.Notification;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories whose timestamps and reports are known exactly. */
class CollectorHistoriesTest {
  private static final long HOUR_MS = 3_600_000;

  private SimulatedPlant plant;
  private long startMs;

  private void start(FakePlc.Traits traits, String... lines) throws Exception {
    plant = new SimulatedPlant(traits, lines);
    plant.run(10);
    startMs = plant.plc.nowMs;
  }

  private void assertTrueTimes() {
    assertThat(plant.plc.changes)
        .filteredOn(one -> one.atMs() >= startMs && one.atMs() < plant.plc.nowMs - 5_000)
        .isNotEmpty()
        .allMatch(one -> Objects.equals(plant.points(one.variable()).get(one.atMs()), one.value()));
  }

  private void assertLossLiesInGaps() {
    assertThat(plant.missing(startMs, plant.plc.nowMs - 5_000))
        .isNotEmpty()
        .allMatch(plant::isInGap);
  }

  private String cause() {
    return plant.status.info(1).getCause();
  }

  @Test
  void anOldInitialValueIsStoredAtTheStartAndNoProblemIsReported() throws Exception {
    start(FakePlc.Traits.CAPABLE);
    assertThat(plant.points("constant").firstKey()).isBetween(plant.plc.startMs, startMs);
    assertThat(plant.status.findings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {-HOUR_MS, HOUR_MS, -90_000, 90_000, -1_700_000_000_000L})
  void aJumpOfTheServersClockIsCorrectedAlsoWithinABacklog(long errorMs) throws Exception {
    start(FakePlc.Traits.CAPABLE);
    plant.plc.clockErrorMs = errorMs;
    plant.run(100);
    assertThat(cause()).contains("timestamps are corrected");
    plant.plc.pass(20_000);
    plant.plc.clockErrorMs = 0;
    plant.restartEdge(20_000);
    plant.run(30);
    assertTrueTimes();
    assertThat(cause()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {-HOUR_MS, -1_800_000_000_000L})
  void anEdgeThatStartsInThePastCorrectsNothing(long errorMs) throws Exception {
    start(FakePlc.Traits.CAPABLE);
    plant.edgeErrorMs = errorMs;
    plant.restartEdge(10_000);
    plant.run(4_000);
    assertTrueTimes();
  }

  @Test
  void aClockThatStopsDuringAPowerCutDoesNotHideIt() throws Exception {
    start(FakePlc.Traits.CAPABLE);
    plant.edgeErrorMs = -HOUR_MS;
    plant.restartEdge(HOUR_MS);
    plant.run(30);
    plant.reboots = false;
    plant.restartEdge(0);
    plant.run(30);
    assertLossLiesInGaps();
    startMs += HOUR_MS + 5_000;
    assertTrueTimes();
  }

  @Test
  void aServerThatJumpsAheadWhileOnlyTheNodeRestartsIsCorrected() throws Exception {
    start(FakePlc.Traits.CAPABLE);
    plant.reboots = false;
    plant.plc.clockErrorMs = HOUR_MS;
    plant.restartEdge(20_000);
    plant.run(30);

    assertTrueTimes();
  }

  @Test
  void aMessageWithoutAPlausibleTimeDoesNotConfirmTheTimeOfItsArrival() throws Exception {
    start(FakePlc.Traits.CAPABLE);
    plant.plc.publishErrorMs = -HOUR_MS;
    plant.run(30);
    plant.plc.pass(40_000);
    long storedMs = plant.points("fast").lastKey();
    plant.fate =
        () -> {
          if (plant.points("fast").lastKey() > storedMs) {
            plant.plc.sessions.clear();
            plant.fate = () -> {};
          }
        };
    plant.run(30);

    assertLossLiesInGaps();
    assertThat(plant.points(Quality.ONLINE).values()).containsExactly(false, true, false, true);
  }

  @Test
  void aStartWithTwoWrongClocksErasesNoGap() throws Exception {
    start(FakePlc.Traits.CAPABLE);
    plant.plc.restart();
    plant.run(100);
    plant.edgeErrorMs = -plant.plc.nowMs;
    plant.plc.clockErrorMs = -100_000 * HOUR_MS;
    plant.plc.restart();
    plant.restartEdge(60_000);
    plant.run(10);
    plant.edgeErrorMs = 0;
    plant.run(30);
    assertLossLiesInGaps();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOffsetFromAWrongEdgeClockEndsWithIt(boolean restarts) throws Exception {
    start(FakePlc.Traits.CAPABLE);
    plant.plc.clockErrorMs = -300_000;
    plant.edgeErrorMs = 9_000 * HOUR_MS;
    plant.run(20);
    plant.edgeErrorMs = 0;
    if (restarts) {
      plant.restartEdge(0);
    }
    plant.run(20);
    startMs = plant.plc.nowMs;
    plant.run(20);
    assertTrueTimes();
  }

  @ParameterizedTest
  @ValueSource(strings = {"clock = edge", "clock = server"})
  void aSmallStepBackDuringAnOutageReplacesNoPoint(String clock) throws Exception {
    start(FakePlc.Traits.CAPABLE, clock);
    plant.run(50);
    plant.cutLink(100_000);
    plant.run(10);
    plant.plc.clockErrorMs = -30_000;
    plant.run(150);
    assertThat(plant.missing(startMs, plant.plc.nowMs - 5_000)).isEmpty();
  }

  @Test
  void timeThatAnUncorrectedClockRepeatsIsAGap() throws Exception {
    start(FakePlc.Traits.CAPABLE, "clock = server");
    plant.run(200);
    plant.plc.clockErrorMs = -100_000;
    plant.run(200);
    assertThat(plant.missing(startMs, plant.plc.nowMs - 5_000))
        .isNotEmpty()
        .allMatch(plant::isInGap);
    assertThat(plant.points("fast").lastKey()).isLessThan(plant.plc.nowMs - 99_000);
    assertThat(plant.status.info(1).getState()).isEqualTo("RUNNING");
  }

  @Test
  void valuesWithOneTimestampAreAllStoredAndCounted() throws Exception {
    start(FakePlc.Traits.CAPABLE);
    for (long value : List.of(-2L, -3L, -4L)) {
      plant.plc.variables.put(
          "constant", new FakePlc.Change("constant", value, 0, startMs * Ticks.MS));
      plant.run(3);
    }
    assertThat(plant.points("constant").values()).containsExactly(-1L, -2L, -3L, -4L);
    assertThat(plant.status.info(1).getRetimedValues()).isEqualTo(2);
    assertThat(cause()).contains("time = server", "Objects/constant");
  }

  @Test
  void anOverflowIsMarkedJustAfterThePreviousPoint() throws Exception {
    start(new FakePlc.Traits(30, 7, true, true, true, true));
    plant.restartEdge(60_000);
    plant.run(10);
    long firstMissingMs = plant.missing(startMs, plant.plc.nowMs).get(0).atMs();
    assertThat(plant.points("fast@quality")).containsEntry(firstMissingMs - 999, Quality.STALE);
    assertThat(plant.points("slow@quality")).doesNotContainValue(Quality.STALE);
    assertThat(plant.status.findings())
        .extracting(Finding::code)
        .containsOnly(ProblemCode.COLLECTOR_GAP);
  }

  @Test
  void aQueueOfOneLosesNothingWithoutAStall() throws Exception {
    start(new FakePlc.Traits(1, 1_000, false, false, false, false));
    plant.run(100);
    assertTrueTimes();
    assertThat(plant.points(Quality.ONLINE).values()).containsExactly(false, true);
  }

  @Test
  void aServerThatStaysAwayIsOffline() throws Exception {
    start(FakePlc.Traits.CAPABLE);
    plant.cutLink(HOUR_MS);
    plant.run(30);
    assertThat(plant.missing(startMs - 5_000, plant.plc.nowMs))
        .isNotEmpty()
        .allMatch(plant::isInGap);
    assertThat(plant.status.findings())
        .containsExactly(new Finding(ProblemCode.COLLECTOR_DOWN, "collector plc: unreachable"));
  }

  @Test
  void aRestoredEdgeMarksOnlyItsStartAsMissing() throws Exception {
    start(FakePlc.Traits.CAPABLE);
    plant.restoreEdge(HOUR_MS);
    plant.run(10);
    assertThat(plant.points(Quality.ONLINE).ceilingEntry(startMs - 5_000))
        .isEqualTo(Map.entry(startMs + HOUR_MS, false));
    assertThat(plant.points(Quality.SEQUENCE).lowerKey(startMs + HOUR_MS))
        .isBetween(startMs - 3_000, startMs);
  }

  @Test
  void aFailedSearchIsReportedAndRepeatedWithoutAnInterruption() throws Exception {
    start(FakePlc.Traits.CAPABLE);
    plant.refusesBrowsing = true;
    plant.plc.variables.put("new", plant.plc.variables.get("constant"));
    plant.reload();
    plant.run(100);
    assertThat(cause()).isEqualTo("the search for variables has failed (Bad_TooManyOperations)");

    plant.refusesBrowsing = false;
    plant.run(70);

    assertTrueTimes();
    assertThat(plant.points("new")).hasSize(1);
    assertThat(plant.points(Quality.ONLINE).values()).containsExactly(false, true);
    assertThat(cause()).isEmpty();
  }

  @Test
  void aGrowingBacklogIsReportedAndEndsWithFewerVariables() throws Exception {
    start(new FakePlc.Traits(600, 1, true, true, true, true));
    plant.fate = () -> plant.plc.pass(1_000);
    plant.run(1_000);
    assertThat(plant.status.findings())
        .extracting(Finding::code)
        .contains(ProblemCode.COLLECTOR_LAG);

    plant.reload("nodes = !Objects/fast, !Objects/optional");
    plant.run(200);

    assertThat(plant.status.info(1).getState()).isEqualTo("RUNNING");
    assertThat(plant.status.info(1).getVariables()).isEqualTo(2);
    assertThat(plant.missing(startMs, plant.plc.nowMs - 20_000))
        .isNotEmpty()
        .allMatch(plant::isInGap);
  }

  @Test
  void sequenceNumbersStartAgainAtOne() {
    assertThat(Notification.plus(0xFFFF_FFFFL, 1)).isOne();
    assertThat(
            new Notification(2, Notification.Kind.COMPLETE, 0, List.of())
                .distanceFrom(0xFFFF_FFFFL))
        .isEqualTo(2);
  }

  @Test
  void anUnchangedValueIsRepeatedAlsoAfterARestartButNotInAGap() throws Exception {
    start(FakePlc.Traits.CAPABLE, "repeat = 1m");
    plant.run(300);
    plant.restartEdge(5_000);
    plant.run(300);

    NavigableMap<Long, Object> constant = plant.points("constant");
    assertThat(constant.tailMap(startMs).keySet())
        .hasSizeBetween(7, 9)
        .allMatch(ms -> ms % 60_000 == 0);
    assertThat(constant.values()).containsOnly(constant.firstEntry().getValue());
    assertThat(plant.points("constant@quality").keySet()).isEqualTo(constant.keySet());
    assertTrueTimes();

    long cutMs = plant.plc.nowMs;
    plant.restartEdge(2 * HOUR_MS);
    plant.run(300);
    assertThat(constant.subMap(cutMs, cutMs + 2 * HOUR_MS)).isEmpty();
    assertThat(constant.tailMap(cutMs)).hasSizeGreaterThan(2);
    assertLossLiesInGaps();
  }

  @Test
  void anOverflowIsMarkedAfterTheLastRepeatedValue() throws Exception {
    start(new FakePlc.Traits(30, 7, true, true, true, true), "repeat = 1m");
    plant.run(400);
    long repeatedMs = plant.points("constant").lastKey();
    plant.plc.pass(5_000); // Other values use up the waiting requests.
    for (long value = 1; value <= 40; value++) {
      plant.plc.variables.put(
          "constant", new FakePlc.Change("constant", value, 0, plant.plc.nowMs * Ticks.MS));
      plant.plc.pass(1_000);
    }
    plant.run(20);

    assertThat(repeatedMs).isGreaterThan(startMs);
    assertThat(plant.points("constant@quality")).containsEntry(repeatedMs + 1, Quality.STALE);
  }

  @Test
  void aServerWhoseVariablesAreAllBadIsDown() throws Exception {
    start(FakePlc.Traits.CAPABLE);
    var batch = new Batch();
    for (Subscription.Item item : plant.subscription().orElseThrow().items().values()) {
      assertThat(plant.status.findings()).isEmpty();
      batch.samples().add(Batch.Sample.ofQuality(item.variable(), 0, Quality.BAD));
      plant.status.stored(batch, Map.of());
    }
    assertThat(plant.status.findings())
        .extracting(Finding::code)
        .containsExactly(ProblemCode.COLLECTOR_DOWN);
    plant.run(10);
    assertThat(plant.status.findings()).isEmpty();
  }
}
