package io.sluice.sim.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.SimulationSize;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.BacklogOrder;
import io.sluice.sim.Histories;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Random histories of the replicas of one log, each determined by a seed.
 *
 * <p>{@code -Dsluice.replica.seed=N} runs one seed and prints what happens. {@code mvn verify
 * -Pfuzz -Dseeds=N} runs that many, from {@code -Dfirst.seed=M} on.
 */
@Tag("replicas")
@Tag("essential")
@ExtendWith(QuietLogs.class)
class ReplicaSimulationTest {
  private static final long SEEDS = SimulationSize.of("seeds", 64, 2_000);
  private static final long FIRST = Long.getLong("first.seed", 1);

  /** Seeds that have exposed a bug. Every run includes them. */
  private static final long[] REGRESSIONS = {293, 667, 1175, 1402, 1660, 2077};

  @Test
  void replicasAgreeAndServiceReturnsWhateverHappens() {
    if (QuietLogs.TRACED_SEED != null) {
      ReplicaHistory.random(QuietLogs.TRACED_SEED, true);
      return;
    }
    Map<ReplicaFault, Long> faults =
        Histories.run(
            Histories.seeds(FIRST, SEEDS, REGRESSIONS),
            "sluice.replica.seed",
            seed -> ReplicaHistory.random(seed, false).world.faults);
    assertThat(faults).containsOnlyKeys(ReplicaFault.values());
  }

  @Test
  void gapsAreFilledWhateverHappens() {
    if (QuietLogs.TRACED_SEED != null) {
      liveFirst(QuietLogs.TRACED_SEED, true);
      return;
    }
    var entries = new LongAdder();
    Histories.run(
        Histories.seeds(FIRST, SEEDS / 8, REGRESSIONS),
        "sluice.replica.seed",
        seed -> {
          ReplicaHistory history = liveFirst(seed, false);
          entries.add(history.truth.deferrals);
          return history.world.faults;
        });
    assertThat(entries.sum()).isGreaterThan(SEEDS);
  }

  private static ReplicaHistory liveFirst(long seed, boolean traced) {
    List<PathPattern> priorities =
        seed % 2 == 0 ? List.of() : List.of(PathPattern.parse("root.*.d0.*"));
    return ReplicaHistory.random(seed, new BacklogOrder(true, priorities), traced);
  }

  @Test
  void aLeaderThatAcceptsNoConnectionsHandsOver() {
    for (long seed = 1; seed <= 5; seed++) {
      var history =
          new ReplicaHistory(
              seed, random -> new Scenario(3, true, 0, false, false, false, 400, 0), false);
      SimNode leader = history.cluster.node(1);
      history.world.calm = true;
      history.world.after(
          20_000,
          () -> {
            assertThat(leader.replica().orElseThrow().leads()).isTrue();
            history.faults.begin(ReplicaFault.FIREWALL, leader, 20_000);
          });
      history.run(40_000);
    }
  }

  @Test
  void aSeedIsOneHistory() {
    for (long seed = 1; seed <= 10; seed++) {
      ReplicaHistory one = ReplicaHistory.random(seed, false);
      ReplicaHistory two = ReplicaHistory.random(seed, false);
      assertThat(two.world.nowMs()).isEqualTo(one.world.nowMs());
      assertThat(two.world.faults).isEqualTo(one.world.faults);
      assertThat(two.world.random.nextLong()).isEqualTo(one.world.random.nextLong());
    }
  }
}
