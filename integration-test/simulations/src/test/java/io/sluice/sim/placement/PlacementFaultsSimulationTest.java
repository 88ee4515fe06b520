package io.sluice.sim.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.SimulationSize;
import io.sluice.confignode.core.balance.BalanceSummary;
import io.sluice.sim.Histories;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Histories with unequal, full and missing disks, dead nodes and deleted databases. {@code
 * -Dsluice.placement.seed=N} runs one.
 */
@Tag("replicas")
@Tag("essential")
class PlacementFaultsSimulationTest {
  private static final String SEED = "sluice.placement.seed";

  @Test
  void placementKeepsItsRulesWhateverFails() {
    if (Long.getLong(SEED) != null) {
      new PlacementHistory(Long.getLong(SEED)).run();
      return;
    }
    Map<BalanceSummary.Status, Long> rests =
        Histories.run(
            LongStream.rangeClosed(1, SimulationSize.of("seeds", 40, 400)),
            SEED,
            seed -> new PlacementHistory(seed).run());
    assertThat(rests)
        .containsKeys(
            BalanceSummary.Status.EVEN,
            BalanceSummary.Status.WAITING,
            BalanceSummary.Status.DEGRADED);
  }
}
