package io.sluice.datanode.collector;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.value.Quality;
import io.sluice.datanode.collector.core.Ticks;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sources whose values reach the server long after their timestamps. */
class LateValuesTest {
  private static final long HOUR_MS = 3_600_000;

  private SimulatedPlant plant;
  private long startMs;

  private void start(FakePlc.Traits traits, long lagMs, String... lines) throws Exception {
    plant = new SimulatedPlant(traits, lines);
    plant.plc.changes.clear();
    for (String variable : List.of("fast", "slow", "optional")) {
      plant.plc.lagsMs.put(variable, lagMs);
      plant.plc.change(variable);
    }
    startMs = plant.plc.nowMs - lagMs + 1_000;
    plant.run(45);
  }

  private List<FakePlc.Change> changes() {
    return plant.plc.changes.stream()
        .filter(one -> one.atMs() >= startMs)
        .filter(one -> one.atMs() + plant.plc.lagMs(one.variable()) < plant.plc.nowMs - 5_000)
        .toList();
  }

  private boolean hasSourceTime(FakePlc.Change change) {
    return Objects.equals(plant.points(change.variable()).get(change.atMs()), change.value());
  }

  private void assertInOrder(String variable) {
    assertThat(plant.points(variable).values().stream().map(Long.class::cast).toList()).isSorted();
  }

  @ParameterizedTest
  @ValueSource(longs = {5_000, 45_000, 200_000, HOUR_MS, 72 * HOUR_MS})
  void aLateValueKeepsItsSourceTime(long lagMs) throws Exception {
    start(FakePlc.Traits.CAPABLE, lagMs, "repeat = 1m");
    plant.cutLink(3_000);
    plant.run(200);
    plant.restartEdge(20_000);
    plant.run(200);

    assertThat(changes()).hasSizeGreaterThan(800).allMatch(this::hasSourceTime);
    assertInOrder("fast");
    assertInOrder("slow");
    assertThat(plant.status.findings())
        .extracting(Finding::code)
        .isEqualTo(lagMs > 60_000 ? List.of(ProblemCode.COLLECTOR_LAG) : List.of());
  }

  @ParameterizedTest
  @ValueSource(longs = {5_000, 45_000, HOUR_MS})
  void aGapCoversTheSourceTimesOfWhatWasLost(long lagMs) throws Exception {
    start(FakePlc.Traits.CAPABLE, lagMs);
    plant.plc.restart();
    plant.cutLink(80_000);
    plant.run(200);

    Set<FakePlc.Change> missing =
        Set.copyOf(plant.missing(startMs, plant.plc.nowMs - lagMs - 5_000));
    assertThat(missing).hasSizeGreaterThan(100).allMatch(plant::isInGap);
    assertThat(changes().subList(changes().size() - 100, changes().size()))
        .allMatch(this::hasSourceTime);
    assertInOrder("fast");
    assertInOrder("slow");
  }

  @Test
  void aBackfillCorrectsTheValuesThatWereRepeatedMeanwhile() throws Exception {
    start(FakePlc.Traits.CAPABLE, 0, "repeat = 1m");
    plant.run(900);
    long nowMs = plant.plc.nowMs;

    for (long minutes : List.of(10L, 6L)) {
      setConstant(100 - minutes, nowMs - minutes * 60_000 + 1);
      plant.run(3);
    }

    NavigableMap<Long, Object> points = plant.points("constant");
    assertThat(points.headMap(nowMs - 600_000 + 1).values()).containsOnly(-1L);
    assertThat(points.subMap(nowMs - 600_000 + 1, nowMs - 360_000 + 1).values())
        .hasSize(5)
        .containsOnly(90L);
    assertThat(points.tailMap(nowMs - 360_000 + 1).values())
        .hasSizeGreaterThan(3)
        .containsOnly(94L);
  }

  @ParameterizedTest
  @ValueSource(longs = {30_000, HOUR_MS, 20_000 * HOUR_MS})
  void aSourceWhoseClockGoesBackReplacesNoValue(long stepMs) throws Exception {
    start(FakePlc.Traits.CAPABLE, 0);
    plant.run(200);
    List<FakePlc.Change> before = changes();
    plant.plc.lagsMs.put("fast", stepMs);
    plant.run(100);
    plant.restartEdge(2_000);
    plant.run(100);

    assertThat(before).allMatch(this::hasSourceTime);
    assertThat(plant.points("fast")).hasSizeGreaterThan(440);
    assertInOrder("fast");
    // A source that is wrong by less than a minute counts as right again.
    assertThat(plant.points("fast").lastKey())
        .isCloseTo(plant.plc.nowMs - (stepMs < 60_000 ? stepMs : 0), Offset.offset(3_000L));
  }

  @Test
  void slowSamplingMovesOnlyTheGapsOfItsOwnVariables() throws Exception {
    start(FakePlc.Traits.CAPABLE, 0, "sampling = 10m for Objects/slow");
    plant.run(2_000);
    long cutMs = plant.plc.nowMs;
    long lastMs = plant.points("slow").lastKey();
    plant.plc.restart();
    plant.cutLink(80_000);
    plant.run(100);

    assertThat(plant.status.info(1).getGapStartMs()).isBetween(cutMs - 5_000, cutMs);
    assertThat(plant.points("slow@quality")).containsEntry(lastMs + 1, Quality.STALE);
    assertThat(plant.points("constant@quality")).doesNotContainValue(Quality.STALE);
  }

  private void setConstant(long value, long atMs) {
    plant.plc.variables.put(
        "constant", new FakePlc.Change("constant", value, atMs, atMs * Ticks.MS));
  }

  @Test
  void aLateValueCanHaveTheTimeOfARepeatedOne() throws Exception {
    start(FakePlc.Traits.CAPABLE, 0, "repeat = 1m");
    plant.run(400);
    long repeatedMs = plant.points("constant").lastKey();
    setConstant(7, repeatedMs);
    plant.run(3);

    assertThat(plant.points("constant").lastEntry()).isEqualTo(Map.entry(repeatedMs, 7L));
  }

  @Test
  void aReadingAtTheTimeOfARepetitionIsNotProvisional() throws Exception {
    start(FakePlc.Traits.CAPABLE, 0, "repeat = 1m", "rounding = 1m");
    plant.run(60);
    for (long value = 1; value <= 8; value++) {
      setConstant(value, plant.plc.nowMs);
      plant.run(60);
    }
    Map<Long, Object> before = Map.copyOf(plant.points("constant"));
    plant.restartEdge(0);
    setConstant(9, plant.plc.nowMs - 300_000);
    plant.run(5);

    assertThat(plant.points("constant")).containsAllEntriesOf(before).containsValue(9L);
  }

  @Test
  void aLagEndsWhenItsVariableIsPunctualAndStopsNoRepetitionOfAnother() throws Exception {
    plant = new SimulatedPlant(FakePlc.Traits.CAPABLE, "repeat = 1m");
    plant.plc.lagsMs.put("fast", 1_000 * HOUR_MS);
    plant.plc.change("fast");
    plant.run(400);
    assertThat(plant.points("constant")).hasSizeGreaterThan(4);

    plant.plc.lagsMs.clear();
    plant.run(400);
    plant.plc.restart();
    plant.run(20);

    assertThat(plant.points("constant@quality")).doesNotContainValue(Quality.STALE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aGapOfALateDeviceHidesNoRepetitionOfItsConstant(boolean restamped) throws Exception {
    plant = new SimulatedPlant(FakePlc.Traits.CAPABLE, "repeat = 1m");
    plant.plc.lagsMs.put("fast", 1_000 * HOUR_MS);
    plant.plc.change("fast");
    plant.run(400);
    plant.plc.restart();
    if (restamped) {
      setConstant(-1, plant.plc.nowMs);
    }
    plant.run(20);

    assertThat(plant.points("constant").keySet())
        .hasSizeGreaterThan(5)
        .allMatch(ms -> plant.points("constant@quality").get(ms).equals(Quality.GOOD));
  }

  @Test
  void anExpiredConstantThatTheServerSendsAgainIsNoLateValue() throws Exception {
    start(FakePlc.Traits.CAPABLE, 0);
    plant.run(200);
    plant.points("constant").clear();
    plant.points("constant@quality").clear();
    long restartMs = plant.plc.nowMs;
    plant.restartEdge(1_000);
    plant.plc.sessions.get(plant.ticket()).feed.items.values().forEach(item -> item.sampled = null);
    plant.run(10);

    assertThat(plant.points("constant").keySet()).isNotEmpty().allMatch(ms -> ms >= restartMs);
  }
}
