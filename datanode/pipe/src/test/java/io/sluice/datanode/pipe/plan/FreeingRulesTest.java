package io.sluice.datanode.pipe.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.FreeablePoints;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.FreeableShare;
import io.sluice.storage.region.compact.FreeingPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FreeingRulesTest {
  private static final UUID A = new UUID(0, 1);
  private static final UUID B = new UUID(0, 2);
  private static final long NEVER = Long.MAX_VALUE;

  /** Returns files of 10 bytes that end at 1, 2, 3 and so on. */
  private static List<SealedFile> files(long... times) {
    return IntStream.range(0, times.length)
        .mapToObj(
            i ->
                new SealedFile(
                    i,
                    i + 1L,
                    Path.of("f" + i),
                    10,
                    0,
                    new TimeRange(times[i], times[i]),
                    Route.HERE))
        .toList();
  }

  private static FreeingRules.Region region(UUID id, long backedUpTo, long... times) {
    return new FreeingRules.Region(
        id,
        new FreeingPlan(
            files(times),
            files(times),
            NEVER,
            new FreeablePoints(PipeSelection.ALL, Set.of()),
            file -> new FreeableShare(file.times(), file.lengthBytes(), true),
            file -> List.of()),
        backedUpTo,
        /* inContact= */ true);
  }

  /** The disk wants 150 free bytes, and urgently 100. */
  private static List<Long> freedTimes(
      long freeBytes, long removedBytes, long recentAfter, FreeingRules.Region... regions) {
    return FreeingRules.accept(
            List.of(regions),
            new FreeingRules.Space(1_000, freeBytes, removedBytes, 100),
            recentAfter)
        .values()
        .stream()
        .flatMap(List::stream)
        .map(offer -> offer.cutoff() - 1)
        .sorted()
        .toList();
  }

  @Test
  void theOldestPointsOfAllRegionsGoAndNoMoreThanNeeded() {
    FreeingRules.Region[] regions = {region(A, NEVER, 20, 40, 10), region(B, NEVER, 30, 50)};
    assertThat(freedTimes(150, 0, NEVER, regions)).isEmpty();
    assertThat(freedTimes(125, 0, NEVER, regions)).containsExactly(10L, 20L, 30L);
    assertThat(freedTimes(125, 20, NEVER, regions)).containsExactly(10L);
  }

  @Test
  void pointsWithoutABackupGoLastAndOnlyIfItIsUrgent() {
    FreeingRules.Region[] regions = {region(A, 0, 10, 20), region(B, 1, 30, 40)};
    assertThat(freedTimes(95, 0, NEVER, regions)).containsExactly(30L);
    assertThat(freedTimes(85, 0, NEVER, regions)).containsExactly(10L, 30L);
  }

  @Test
  void thePointsOfAnUnreachableReceiverGoOnlyIfItIsUrgent() {
    var unreachable =
        new FreeingRules.Region(A, region(A, NEVER, 10, 20).plan(), NEVER, /* inContact= */ false);
    assertThat(freedTimes(100, 0, NEVER, unreachable)).isEmpty();
    assertThat(freedTimes(95, 0, NEVER, unreachable)).containsExactly(10L);
  }

  @Test
  void recentPointsGoOnlyIfItIsUrgent() {
    assertThat(freedTimes(100, 0, 15, region(A, NEVER, 10, 20, 30, 40, 50))).containsExactly(10L);
    assertThat(freedTimes(85, 0, 15, region(A, NEVER, 10, 20, 30, 40, 50)))
        .containsExactly(10L, 20L);
    assertThat(freedTimes(0, 0, 15, region(A, NEVER, 20, 30))).as("too little to gain").isEmpty();
  }

  @Test
  void theDataTellsTheTimeIfTheClockIsBehindMostOfIt() {
    assertThat(FreeingRules.past(files(10, 20, 9_000), 25, 500)).isEqualTo(TimeRange.before(25));
    assertThat(FreeingRules.past(files(10, 20, 9_000), 5, 500)).isEqualTo(TimeRange.before(20));
    assertThat(FreeingRules.past(files(9_000), 25, 500)).isEqualTo(TimeRange.before(25));
  }
}
