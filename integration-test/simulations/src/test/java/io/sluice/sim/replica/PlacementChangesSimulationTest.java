package io.sluice.sim.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.SimulationSize;
import io.sluice.sim.Histories;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Random histories in which logs are split, or move between disks. The properties of {@link
 * ReplicaSimulationTest} select the seeds.
 */
@Tag("replicas")
@Tag("essential")
@ExtendWith(QuietLogs.class)
class PlacementChangesSimulationTest {
  private static final long SEEDS = SimulationSize.of("seeds", 25, 100);
  private static final long FIRST = Long.getLong("first.seed", 1);

  private static void run(
      BiFunction<Long, Boolean, ReplicaHistory> history, Consumer<ReplicaCluster> count) {
    if (QuietLogs.TRACED_SEED != null) {
      count.accept(history.apply(QuietLogs.TRACED_SEED, true).cluster);
      return;
    }
    Histories.run(
        LongStream.range(FIRST, FIRST + SEEDS),
        "sluice.replica.seed",
        seed -> {
          ReplicaHistory done = history.apply(seed, false);
          count.accept(done.cluster);
          return done.world.faults;
        });
  }

  @Test
  void splitsLoseNothingWhateverHappens() {
    var completed = new LongAdder();
    var missed = new LongAdder();

    run(
        ReplicaHistory::withSplits,
        cluster -> {
          completed.add(cluster.configNode.splits.completed);
          missed.add(cluster.configNode.splits.missed);
        });

    assertThat(completed.sum()).isGreaterThan(SEEDS);
    assertThat(missed.sum()).isGreaterThan(SEEDS / 10);
  }

  @Test
  void movesBetweenDisksLoseNothingWhateverHappens() {
    var moves = new LongAdder();

    run(ReplicaHistory::withTwoDisks, cluster -> moves.add(cluster.diskMoves));

    assertThat(moves.sum()).isGreaterThan(SEEDS);
  }
}
