package io.sluice.datanode.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.UnsentDrop;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LossWatchTest {
  private static final long LATER_MS = 3 * LossWatch.STANDS_MS;

  @TempDir Path directory;

  private LossWatch start() {
    return new LossWatch(directory.resolve("losses"), TimePrecision.MILLISECOND);
  }

  private static List<LossWatch.Recorded> lost(long bytes, long atMs) {
    return List.of(
        new LossWatch.Recorded(
            new UUID(0, 1),
            "root.a",
            List.of(new UnsentDrop(List.of(1L), 0, 9, atMs, bytes, 1, TimeRange.ALL)),
            List.of()));
  }

  @Test
  void aLossOutlastsAnOutageAndARestartAndIsReportedOnce() {
    assertThat(start().check(lost(5, 1), OptionalLong.of(9), 2)).isPresent();

    LossWatch restarted = start();
    assertThat(restarted.check(lost(5, 1), OptionalLong.of(0), LATER_MS)).isPresent();
    assertThat(restarted.check(lost(5, 1), OptionalLong.of(LossWatch.HEARTBEATS_MIN), LATER_MS))
        .isEmpty();
    assertThat(start().check(lost(5, LATER_MS), OptionalLong.of(0), LATER_MS)).isEmpty();
    assertThat(start().check(lost(6, LATER_MS), OptionalLong.empty(), LATER_MS)).isPresent();
  }

  @Test
  void droppingDeliveredFilesIsNoLoss() {
    assertThat(start().check(lost(0, 1), OptionalLong.of(0), 2)).isEmpty();
  }

  @Test
  void aHoleAtTheReceiverIsReportedOnceWithItsTimes() {
    var hole = new Loss(Loss.Cause.FREED, 1, 0, 9, new TimeRange(1_000, 2_000), 5);
    var regions =
        List.of(new LossWatch.Recorded(new UUID(0, 1), "root.a", List.of(), List.of(hole)));
    assertThat(start().check(regions, OptionalLong.empty(), 6).orElseThrow())
        .contains("root.a", "from 1970-01-01T00:00:01Z to 1970-01-01T00:00:02Z");
    assertThat(start().check(regions, OptionalLong.empty(), LATER_MS)).isEmpty();
    assertThat(start().check(regions, OptionalLong.of(0), LATER_MS)).isEmpty();
  }
}
