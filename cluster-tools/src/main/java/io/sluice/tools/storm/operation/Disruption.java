package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.Fault;
import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.ViolationException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A fault, the operations that run during it, and the recovery from it.
 *
 * @param delayMs from the start of the operations to the fault, so that it can interrupt one
 */
record Disruption(Fault fault, int delayMs, int durationMs, List<Operation> meanwhile)
    implements Operation {
  private static final int DELAY_MS_MAX = 1_000;
  private static final int DOWN_MS_MAX = 1_500;
  private static final int STARTING_MS_MAX = 2_500;
  private static final int BRIEF_MS_MAX = 8_000;

  /** Longer than it takes until a node counts as Unknown. */
  private static final int LONG_MS = 24_000;

  /** Draws a kill of one node, of two at once or of one during its start, or a shutdown. */
  static Disruption drawKill(Mix mix) {
    NodeName node = mix.inTurn(mix.topology().nodes());
    Fault fault =
        switch (mix.between(1, 10)) {
          case 1 -> new Fault.Shutdown(node);
          case 2 -> new Fault.Kill(List.of(node), mix.between(1, STARTING_MS_MAX));
          case 3, 4 -> new Fault.Kill(List.of(node, mix.oneOf(others(mix, node))), 0);
          default -> new Fault.Kill(List.of(node), 0);
        };
    return draw(mix, fault, mix.between(0, DOWN_MS_MAX));
  }

  static Disruption drawPause(Mix mix) {
    return draw(mix, new Fault.Pause(mix.inTurn(mix.topology().nodes())), durationMs(mix));
  }

  static Disruption drawFullDisk(Mix mix) {
    return draw(
        mix,
        new Fault.FullDisk(
            mix.inTurn(mix.topology().nodes()), mix.oneOf(List.of(0, 0, 100_000, 2_000_000))),
        durationMs(mix));
  }

  /**
   * Draws an outage between the clusters, an isolated node, a node that accepts or opens no
   * connections, or one such cut.
   */
  static Disruption drawPartition(Mix mix) {
    NodeName node = mix.inTurn(mix.topology().nodes());
    Fault fault =
        switch (mix.between(1, 5)) {
          case 1 ->
              new Fault.Partition(
                  mix.topology().nodesOf(Side.EDGE), mix.topology().nodesOf(Side.CLOUD), true);
          case 2 -> new Fault.Partition(List.of(node), others(mix, node), true);
          case 3 -> new Fault.Partition(others(mix, node), List.of(node), false);
          case 4 -> new Fault.Partition(List.of(node), others(mix, node), false);
          default ->
              new Fault.Partition(List.of(node), List.of(mix.oneOf(others(mix, node))), false);
        };
    return draw(mix, fault, durationMs(mix));
  }

  private static Disruption draw(Mix mix, Fault fault, int durationMs) {
    int delayMs = mix.percent(50) ? 0 : mix.logUniform(DELAY_MS_MAX);
    Activity.Scope conditions =
        durationMs == LONG_MS ? Activity.Scope.ANY_FAULT : Activity.Scope.BRIEF_FAULT;
    return new Disruption(
        fault, delayMs, durationMs, mix.operations(mix.between(1, 4), conditions));
  }

  private static int durationMs(Mix mix) {
    return mix.percent(15) ? LONG_MS : mix.between(0, BRIEF_MS_MAX);
  }

  private static List<NodeName> others(Mix mix, NodeName node) {
    List<NodeName> others = new ArrayList<>(mix.topology().nodes());
    others.remove(node);
    return others;
  }

  @Override
  public String describe() {
    return (delayMs == 0 ? "" : "in " + delayMs + " ms, ")
        + fault.describe()
        + " for "
        + durationMs
        + " ms";
  }

  @Override
  public int kills() {
    return fault.kills();
  }

  @Override
  public void run(Driver driver) throws ViolationException, IOException, InterruptedException {
    driver.inject(fault, delayMs, durationMs);
    for (Operation operation : meanwhile) {
      driver.perform(operation);
    }
    driver.recover();
  }
}
