package io.sluice.datanode.collector;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.value.Quality;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that grant less than was asked for, reassign their IDs, or have arrays. */
class SmallServersTest {
  private SimulatedPlant plant;
  private long startMs;

  private void start(int queueSize, Consumer<FakePlc> setup, String... lines) throws Exception {
    plant =
        new SimulatedPlant(new FakePlc.Traits(queueSize, 1_000, false, true, true, true), lines);
    setup.accept(plant.plc);
    plant.run(10);
    startMs = plant.plc.nowMs;
  }

  private String cause() {
    return plant.status.info(1).getCause();
  }

  private List<FakePlc.Change> missing() {
    return plant.missing(startMs, plant.plc.nowMs - 10_000);
  }

  @Test
  void aQueueOfOneThatIsEmptiedTooRarelyMarksEachChange() throws Exception {
    start(1, plc -> plc.publishingMsMin = 2_000);
    plant.run(200);

    assertThat(missing()).hasSizeGreaterThan(100).allMatch(plant::isInGap);
    assertThat(cause()).contains("Raise sampling to 4s");
    assertThat(plant.points("constant@quality")).doesNotContainValue(Quality.STALE);
    long changedMs = plant.points("slow").lastKey();
    assertThat(plant.points("slow@quality").lowerKey(changedMs)).isGreaterThan(changedMs - 6_000);
  }

  @Test
  void aStallThatIsShorterThanTheGrantedKeepAliveIsMarked() throws Exception {
    start(1, plc -> plc.keepAliveCyclesMin = 20);
    plant.plc.pass(8_000);
    plant.run(30);

    assertThat(missing()).isNotEmpty().allMatch(plant::isInGap);
  }

  @Test
  void slowerSamplingIsReportedUntilItIsAccepted() throws Exception {
    start(600, plc -> plc.samplingMsMin = 1_000, "sampling = 100ms for Objects/fast");
    assertThat(plant.status.findings())
        .extracting(Finding::code)
        .containsExactly(ProblemCode.COLLECTOR_GAP);
    assertThat(cause()).contains("set their sampling to 1s", "Objects/fast is sampled every 1s");

    plant.reload("sampling = 1s for Objects/fast");
    plant.run(200);

    assertThat(cause()).isEmpty();
  }

  @Test
  void theBufferEndsWithTheSessionUntilATransferHasWorked() throws Exception {
    start(600, plc -> plc.sessionTimeoutMs = 30_000);
    assertThat(plant.status.info(1).getBufferSeconds()).isEqualTo(30);

    plant.saveTicket("");
    plant.restartEdge(5_000);
    plant.run(10);

    assertThat(plant.status.info(1).getBufferSeconds()).isEqualTo(600);
  }

  @Test
  void refusedItemsAreCollectedWithoutTheirDeadbandOrAsSoonAsThereIsRoom() throws Exception {
    start(
        600,
        plc -> {
          plc.refusesDeadbands = true;
          plc.itemsMax = 3;
        },
        "deadband = 1");
    assertThat(cause())
        .isEqualTo("Objects/slow: the server has refused it with Bad_TooManyMonitoredItems");

    plant.plc.itemsMax = 4;
    plant.run(20);

    assertThat(plant.status.info(1).getVariables()).isEqualTo(4);
    assertThat(cause()).isEmpty();
  }

  @Test
  void variablesContinueWhileTheirFolderCannotBeListed() throws Exception {
    start(600, plc -> {});
    plant.cannotList = true;
    plant.run(700);

    assertThat(cause()).isEqualTo("Objects: the server cannot list it (Bad_NoCommunication)");
    assertThat(missing()).isEmpty();
    plant.cannotList = false;
    plant.run(70);
    assertThat(cause()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "NODES = Objects/constant", "NODES = ns=1;s=constant"})
  void theValuesOfAReusedNodeIdAreNotGood(String nodes) throws Exception {
    start(600, plc -> {}, nodes);
    plant.run(700);
    plant.plc.nodeIds.putAll(Map.of("constant", "fast", "fast", "constant"));
    plant.run(20);
    plant.restartEdge(1_000);
    plant.run(20);

    NavigableMap<Long, Object> qualities = plant.points("constant@quality");
    assertThat(plant.points("constant")).hasSizeGreaterThan(20);
    plant
        .points("constant")
        .forEach(
            (ms, value) ->
                assertThat(qualities)
                    .containsEntry(ms, value.equals(-1L) ? Quality.GOOD : Quality.STALE));
    assertThat(qualities.higherKey(startMs)).isGreaterThan(startMs + 500_000);
    assertThat(cause()).contains("has given node IDs to other variables");
  }

  @Test
  void aRestartWithOtherNodeIdsMarksNoValue() throws Exception {
    start(600, plc -> {});
    plant.run(100);
    plant.plc.restart();
    plant.plc.namespace--;
    plant.plc.nodeIds.putAll(Map.of("constant", "fast", "fast", "constant"));
    plant.run(20);

    assertThat(plant.points("fast@quality").values()).containsOnly(Quality.GOOD);
    assertThat(plant.points("constant").values()).containsOnly(-1L);
  }

  @Test
  void eachElementOfAnArrayHasASeriesWithItsChanges() throws Exception {
    start(600, plc -> plc.setArray("curve", List.of(1L, 2L)));
    for (List<Long> elements : List.of(List.of(1L, 3L), List.of(1L, 3L, 4L), List.of(5L))) {
      plant.plc.setArray("curve", elements);
      plant.run(3);
    }
    plant.restartEdge(1_000);
    plant.reload("nodes = !Objects/curve");
    plant.run(10);

    assertThat(plant.points("curve.0").values()).containsExactly(1L, 5L);
    assertThat(plant.points("curve.1").values()).containsExactly(2L, 3L);
    assertThat(plant.points("curve.2").values()).containsExactly(4L);
    assertThat(plant.points("curve.0@quality").values()).containsExactly(192, 192, 500);
    assertThat(plant.points("curve.2@quality").values()).startsWith(192, 500);
  }

  @Test
  void arraysCountTowardsTheLimitOfVariables() throws Exception {
    start(600, plc -> plc.setArray("curve", Collections.nCopies(97, 1L)));

    assertThat(plant.points("curve.0")).isEmpty();
    assertThat(cause()).contains("Objects/curve: its elements exceed the limit");
  }

  @Test
  void roundingKeepsASecondValueOfAnIntervalAtItsOwnTime() throws Exception {
    start(600, plc -> {}, "rounding = 2s");
    plant.run(100);

    NavigableMap<Long, Object> fast = plant.points("fast");
    assertThat(plant.plc.changes)
        .filteredOn(
            one ->
                one.variable().equals("fast")
                    && one.atMs() >= startMs
                    && one.atMs() < plant.plc.nowMs - 5_000)
        .allMatch(one -> fast.get(one.atMs()).equals(one.value()));
    assertThat(plant.points("slow").tailMap(startMs).keySet())
        .hasSizeGreaterThan(1)
        .allMatch(ms -> ms % 2_000 == 0);
    assertThat(cause()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "nodes = ns=1;s=fast as y", "nodes = ns=1;s=slow as x"})
  void aChangedNameDistrustsNoValue(String changed) throws Exception {
    start(600, plc -> {}, "nodes = ns=1;s=fast as x");
    plant.run(100);
    plant.reload(changed);
    plant.run(10);

    assertThat(plant.points("x").keySet())
        .hasSizeGreaterThan(100)
        .allMatch(ms -> plant.points("x@quality").get(ms).equals(Quality.GOOD));
    assertThat(cause()).isEmpty();
  }

  @Test
  void aScalarThatBecomesAnArrayEndsItsSeries() throws Exception {
    start(600, plc -> {});
    plant.plc.setArray("constant", List.of(1L));
    plant.run(3);

    assertThat(plant.points("constant@quality").values())
        .containsExactly(Quality.GOOD, Quality.STALE);
  }

  @Test
  void aNewArrayMakesTheMessagesSmaller() throws Exception {
    start(600, plc -> {});
    FakePlc.Feed feed = plant.plc.sessions.get(plant.ticket()).feed;
    int before = feed.valuesPerMessage;
    plant.plc.setArray("curve", List.of(1L));
    plant.reload();
    plant.run(5);

    assertThat(feed.valuesPerMessage).isLessThan(before / 10);
  }
}
