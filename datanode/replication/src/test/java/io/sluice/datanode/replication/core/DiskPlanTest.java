package io.sluice.datanode.replication.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DiskPlanTest {
  @Test
  void aNewLogGoesWhereThereIsRoomAndOtherwiseWhereThereAreFewest() {
    Map<String, DiskPlan.Space> disks =
        Map.of(
            "full",
            new DiskPlan.Space(1_000, 100, 0),
            "busy",
            new DiskPlan.Space(1_000, 900, 0),
            "idle",
            new DiskPlan.Space(1_000, 880, 0));
    Map<String, Integer> logs = Map.of("full", 0, "busy", 2, "idle", 1);

    assertThat(DiskPlan.forNewLog(disks, logs::get)).contains("idle");
  }

  @Test
  void movesEndWithDisksThatAreAboutEquallyFull() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      long[] totals = random.longs(2 + random.nextInt(4), 10_000, 40_000).toArray();
      List<DiskPlan.Log<Integer>> logs = new ArrayList<>();
      long logBytesMax = DiskPlan.logBytesMax(List.copyOf(spaces(totals, logs).values()));
      while (spaces(totals, logs).get(0).freeBytes() > logBytesMax) {
        logs.add(
            new DiskPlan.Log<>(
                new UUID(0, logs.size()),
                0,
                random.nextLong(logBytesMax / 4, logBytesMax),
                0,
                true));
      }

      int moves = 0;
      for (var move = DiskPlan.next(spaces(totals, logs), logs);
          move.isPresent();
          move = DiskPlan.next(spaces(totals, logs), logs)) {
        int at = (int) move.get().log().getLeastSignificantBits();
        logs.set(
            at,
            new DiskPlan.Log<>(move.get().log(), move.get().to(), logs.get(at).bytes(), 0, true));
        assertThat(++moves).as("seed %d", seed).isLessThan(2 * logs.size());
      }

      DoubleSummaryStatistics free =
          spaces(totals, logs).values().stream()
              .mapToDouble(DiskPlan.Space::freeFraction)
              .summaryStatistics();
      assertThat(free.getMax() - free.getMin()).as("seed %d", seed).isLessThan(0.17);
    }
  }

  private static Map<Integer, DiskPlan.Space> spaces(
      long[] totals, List<DiskPlan.Log<Integer>> logs) {
    long[] free = totals.clone();
    logs.forEach(log -> free[log.disk()] -= log.bytes());
    Map<Integer, DiskPlan.Space> spaces = new TreeMap<>();
    for (int disk = 0; disk < totals.length; disk++) {
      spaces.put(disk, new DiskPlan.Space(totals[disk], free[disk], 0));
    }
    return spaces;
  }
}
