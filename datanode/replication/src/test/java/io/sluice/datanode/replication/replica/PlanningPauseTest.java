package io.sluice.datanode.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.PipeFloor;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlanningPauseTest {
  private final PlanningPause pause = new PlanningPause();

  private static PlanningPause.Inputs inputs(int files, long position) {
    return new PlanningPause.Inputs(
        9,
        0,
        Optional.of(List.of(new PipeFloor(position, position, false))),
        Optional.empty(),
        Collections.nCopies(
            files, new SealedFile(0, 1, Path.of("file"), 1, 0, TimeRange.ALL, Route.HERE)));
  }

  @Test
  void aLargeRegionWaitsUntilItsInputsChangeOrItsTimeIsUp() {
    pause.begin(inputs(5_000, 1), 0);
    assertThat(pause.lasts(() -> inputs(5_000, 1), 49_999)).isTrue();
    assertThat(pause.lasts(() -> inputs(5_000, 1), 50_000)).isFalse();
    assertThat(pause.lasts(() -> inputs(5_000, 2), 1)).isFalse();
    assertThat(pause.lasts(() -> inputs(4_999, 1), 1)).isFalse();
  }

  @Test
  void aSmallRegionNeverWaits() {
    pause.begin(inputs(99, 1), 0);
    assertThat(pause.lasts(() -> inputs(99, 1), 0)).isFalse();
  }
}
