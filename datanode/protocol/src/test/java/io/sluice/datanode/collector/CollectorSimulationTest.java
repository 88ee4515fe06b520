package io.sluice.datanode.collector;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.SimulationSize;
import io.sluice.common.value.Quality;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random histories in which a fault can strike before any request, answer or write. */
@Tag("input")
@Tag("essential")
class CollectorSimulationTest {
  private static final int SEEDS = SimulationSize.of("seeds", 150, 3_000);

  @Test
  void everyValueIsStoredOrLiesInAGap() throws Exception {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new SplittableRandom(seed);
      var plant =
          new SimulatedPlant(
              new FakePlc.Traits(
                  List.of(1, 5, 30, 600).get(random.nextInt(4)),
                  random.nextBoolean() ? 3 : 1_000,
                  random.nextBoolean(),
                  random.nextBoolean(),
                  random.nextBoolean(),
                  random.nextBoolean()),
              seed % 5 == 1 ? "rounding = 5s" : "");
      plant.plc.publishingMsMin = seed % 3 == 1 ? 2_000 : 0;
      plant.plc.keepAliveCyclesMin = seed % 4 == 1 ? 6 : 1;
      plant.reboots = seed % 2 == 0;
      plant.plc.publishErrorMs =
          seed % 7 == 0 && plant.plc.traits.queueSize() >= 30 ? 86_400_000 : 0;
      long startMs = run(plant, random, () -> anyFault(plant, random));
      String history = "seed " + seed + " with " + plant.plc.traits;

      assertThat(plant.missing(startMs, plant.plc.nowMs - 5_000))
          .as(history)
          .filteredOn(change -> !plant.isInGap(change))
          .isEmpty();
      if (plant.subscription().orElseThrow().neededSampling() == 0) {
        assertThat(plant.missing(plant.plc.nowMs - 30_000, plant.plc.nowMs - 5_000))
            .as(history)
            .isEmpty();
      }
      assertThat(plant.points(Quality.ONLINE).lastEntry().getValue()).as(history).isEqualTo(true);
    }
  }

  @Test
  void aCapableServerBridgesShortOutagesExactly() throws Exception {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new SplittableRandom(seed);
      var plant = new SimulatedPlant(FakePlc.Traits.CAPABLE);
      long startMs = run(plant, random, () -> outage(plant, random, random.nextInt(20_000)));
      long endMs = plant.plc.nowMs - 5_000;

      assertThat(plant.points(Quality.ONLINE).tailMap(startMs - 5_000))
          .as("seed " + seed)
          .doesNotContainValue(false);
      assertThat(plant.points("constant")).as("seed " + seed).hasSize(1);
      assertThat(plant.points("fast").subMap(startMs, endMs))
          .as("seed " + seed)
          .isEqualTo(
              plant.plc.changes.stream()
                  .filter(
                      one ->
                          one.variable().equals("fast")
                              && one.atMs() >= startMs
                              && one.atMs() < endMs)
                  .collect(Collectors.toMap(FakePlc.Change::atMs, FakePlc.Change::value)));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {4_000, 40_000, 300_000, 7_200_000})
  void aLateValueHasItsSourceTimeOrLiesInAGap(long lagMs) throws Exception {
    for (int seed = 0; seed < SEEDS / 4; seed++) {
      var random = new SplittableRandom(seed);
      var plant =
          new SimulatedPlant(
              new FakePlc.Traits(
                  List.of(1, 5, 600).get(seed % 3),
                  1_000,
                  random.nextBoolean(),
                  random.nextBoolean(),
                  random.nextBoolean(),
                  true),
              seed % 2 == 0 ? "repeat = 1m" : "");
      plant.plc.lagsMs.put("fast", lagMs);
      plant.plc.change("fast");
      long startMs =
          run(
              plant,
              random,
              () -> {
                if (random.nextInt(6) == 0) {
                  plant.plc.restart();
                } else {
                  outage(plant, random, random.nextInt(20_000));
                }
              });
      Set<FakePlc.Change> missing = Set.copyOf(plant.missing(0, Long.MAX_VALUE));

      assertThat(plant.plc.changes)
          .as("seed " + seed)
          .filteredOn(
              one ->
                  one.variable().equals("fast")
                      && one.atMs() + lagMs >= startMs
                      && one.atMs() + lagMs < plant.plc.nowMs - 5_000)
          .filteredOn(one -> !Objects.equals(plant.points("fast").get(one.atMs()), one.value()))
          .filteredOn(
              one ->
                  !plant.isInGap(one)
                      && (missing.contains(one) || one.atMs() + lagMs > plant.plc.nowMs - 100_000))
          .isEmpty();
      assertThat(plant.points("fast").values().stream().map(Long.class::cast).distinct().toList())
          .as("seed " + seed)
          .isSorted();
    }
  }

  @Test
  void roundingLosesNoValue() throws Exception {
    for (int seed = 0; seed < SEEDS / 2; seed++) {
      var random = new SplittableRandom(seed);
      var plant = new SimulatedPlant(FakePlc.Traits.CAPABLE, "rounding = " + (2 + seed % 9) + "s");
      plant.plc.toggles = seed % 2 == 0;
      long startMs = run(plant, random, () -> outage(plant, random, random.nextInt(5_000)));

      NavigableMap<Long, Object> fast = plant.points("fast");
      assertThat(plant.plc.changes)
          .as("seed " + seed)
          .filteredOn(
              one ->
                  one.variable().equals("fast")
                      && one.atMs() >= startMs
                      && one.atMs() < plant.plc.nowMs - 5_000)
          .allMatch(
              one ->
                  plant.plc.toggles
                      ? Objects.equals(fast.get(one.atMs()), one.atMs() / 1_000 % 2)
                      : fast.containsValue(one.value()));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 3_000, 10_000, 120_000})
  void coarseTimestampsLoseNoValue(long resolutionMs) throws Exception {
    for (int seed = 0; seed < SEEDS / 4; seed++) {
      var random = new SplittableRandom(seed);
      var plant = new SimulatedPlant(FakePlc.Traits.CAPABLE, seed % 3 == 0 ? "clock=server" : "");
      plant.plc.resolutionMs = resolutionMs;
      long startMs = run(plant, random, () -> outage(plant, random, random.nextInt(5_000)));
      assertThat(plant.missing(startMs, plant.plc.nowMs - 5_000)).as("seed " + seed).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 3_000, 10_000, 120_000})
  void aValueThatReturnsWithinOneTimestampIsNoRepeat(long resolutionMs) throws Exception {
    var plant = new SimulatedPlant(FakePlc.Traits.CAPABLE);
    plant.plc.resolutionMs = resolutionMs;
    plant.plc.toggles = true;
    long startMs = plant.plc.nowMs;
    for (int round = 0; round < 40; round++) {
      plant.run(3 + round % 7);
      if (round % 2 == 0) {
        plant.cutLink(500);
      } else {
        plant.restartEdge(500);
      }
    }
    plant.run(10);
    assertThat(
            plant.points("fast").values().stream()
                .map(String::valueOf)
                .collect(Collectors.joining()))
        .doesNotContain("00", "11")
        .hasSizeGreaterThan((int) ((plant.plc.nowMs - startMs) / 1_000) - 4);
  }

  /** Runs a history that ends calmly, and returns when its faults began. */
  private static long run(SimulatedPlant plant, SplittableRandom random, Runnable fault) {
    plant.run(10);
    long startMs = plant.plc.nowMs;
    int odds = random.nextInt(15, 200);
    plant.fate =
        () -> {
          if (random.nextInt(odds) == 0) {
            fault.run();
          }
        };
    plant.run(400);
    plant.fate = () -> {};

    plant.linkDownUntilMs = 0;
    plant.run(150);
    return startMs;
  }

  private static void outage(SimulatedPlant plant, SplittableRandom random, long durationMs) {
    switch (random.nextInt(3)) {
      case 0 -> throw new SimulatedPlant.PowerCut(durationMs);
      case 1 -> plant.cutLink(durationMs);
      default -> plant.plc.pass(durationMs);
    }
  }

  private static void anyFault(SimulatedPlant plant, SplittableRandom random) {
    FakePlc plc = plant.plc;
    switch (random.nextInt(14)) {
      case 0 -> plc.restart();
      case 1 ->
          plc.sessions.values().stream()
              .filter(one -> one.feed != null)
              .forEach(one -> one.feed.frozen = true);
      case 2 -> {
        if (plc.variables.containsKey("optional")) {
          // Only a value that lasts for a sampling interval is promised.
          plc.changes.replaceAll(
              one ->
                  one.equals(plc.variables.get("optional"))
                      ? new FakePlc.Change("optional", one.value(), 0, 0)
                      : one);
          plc.variables.remove("optional");
        } else {
          plc.pass(1_000 - plc.nowMs % 1_000);
          plc.change("optional");
        }
      }
      // After a reboot, a clock that is ahead counts as the right one.
      case 3 -> plc.clockErrorMs = random.nextInt(-1, plant.reboots ? 1 : 2) * 3_600_000L;
      case 4 -> outage(plant, random, random.nextInt(700_000));
      default -> outage(plant, random, random.nextInt(15_000));
    }
  }
}
