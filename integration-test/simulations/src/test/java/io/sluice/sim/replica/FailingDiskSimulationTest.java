package io.sluice.sim.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.SimulationSize;
import io.sluice.sim.Histories;
import io.sluice.sim.disk.SimDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Fails each file operation of one node in turn, in a history that is otherwise the same. Each
 * history must end like any other: with service, and with every acknowledged point. A short run
 * takes a sample of the operations, and {@code -Dstride=N} takes every Nth.
 */
@Tag("replicas")
@Tag("essential")
@ExtendWith(QuietLogs.class)
class FailingDiskSimulationTest {
  private static final long SEED = 1;
  private static final long FAULT_MS = 2_500;

  /** How the disk fails from the chosen operation on. */
  enum Failure {
    FULL_DISK,
    ONE_IO_ERROR,
    IO_ERRORS
  }

  /** Each covers the creation of a log, seals, merges, purges and a restart. */
  enum Script {
    SINGLE_NODE(new Scenario(1, true, 3_000, false, false, true, 200, 0), 2_500, 100, 4_500),
    LOG_OF_ITS_OWN(new Scenario(1, false, 0, false, true, false, 200, 0), 2_000, 100, 4_000),
    COPY_FROM_THE_LEADER(
        new Scenario(3, true, 0, false, false, true, 400, 0), 3_000, 6_000, 11_000);

    @SuppressWarnings("ImmutableEnumChecker") // It is a record of primitives.
    final Scenario scenario;

    final long killAtMs;
    final long downMs;
    final long endMs;

    Script(Scenario scenario, long killAtMs, long downMs, long endMs) {
      this.scenario = scenario;
      this.killAtMs = killAtMs;
      this.downMs = downMs;
      this.endMs = endMs;
    }
  }

  @ParameterizedTest
  @EnumSource(Script.class)
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void serviceReturnsAfterEachFailedOperation(Script script) {
    for (Failure failure : Failure.values()) {
      if (QuietLogs.TRACED_SEED != null) {
        run(script, failure, QuietLogs.TRACED_SEED, true);
        continue;
      }
      long operations = run(script, failure, Long.MAX_VALUE, false);
      assertThat(operations).isGreaterThan(100);
      int stride = SimulationSize.of("stride", script == Script.COPY_FROM_THE_LEADER ? 59 : 17, 1);
      Histories.run(
          LongStream.iterate(0, number -> number < operations, number -> number + stride),
          "sluice.replica.seed",
          number -> {
            run(script, failure, number, false);
            return Map.of(failure, 1L);
          });
    }
  }

  /** Returns the number of operations that could have failed. */
  private static long run(Script script, Failure failure, long failing, boolean traced) {
    ReplicaHistory history = new ReplicaHistory(SEED, random -> script.scenario, traced);
    SimNode node = history.cluster.node(1);
    long[] count = {0};
    node.diskFault =
        (access, path) -> {
          boolean counts =
              history.world.nowMs() < script.endMs
                  && (failure == Failure.ONE_IO_ERROR || access == SimDisk.Access.CHANGE);
          if (counts && count[0]++ == failing) {
            node.trace("meets " + failure + " at " + access + " " + path);
            fail(history.faults, node, failure);
          }
        };
    history.world.calm = true;
    history.world.after(
        script.killAtMs, () -> history.faults.begin(ReplicaFault.POWER_CUT, node, script.downMs));
    history.run(script.endMs + FAULT_MS);
    return count[0];
  }

  private static void fail(Faults faults, SimNode node, Failure failure) throws IOException {
    if (failure == Failure.FULL_DISK) {
      node.disk.fill(0);
      faults.last(FAULT_MS, List.of(node), node.disk::free);
      return;
    }
    if (failure == Failure.IO_ERRORS) {
      faults.failOperations(node, 1, FAULT_MS);
    }
    throw new IOException("Input/output error");
  }
}
