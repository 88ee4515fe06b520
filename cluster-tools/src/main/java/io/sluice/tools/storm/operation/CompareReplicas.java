package io.sluice.tools.storm.operation;

import io.sluice.cli.time.ElapsedClock;
import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.cluster.Topology;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.ViolationException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Compares the files of all replicas of each region, because queries read only the leader. The
 * followers get some time to catch up.
 */
record CompareReplicas() implements Operation {
  private static final long CATCH_UP_MS_MAX = 120_000;
  private static final long PAUSE_MS = 1_000;

  @Override
  public String describe() {
    return "flush, and compare every replica of both sides";
  }

  @Override
  public void run(Driver driver) throws ViolationException, IOException, InterruptedException {
    driver.alone(
        () -> {
          for (Side side : Side.values()) {
            compare(driver, side);
          }
        });
  }

  private static void compare(Driver driver, Side side)
      throws ViolationException, IOException, InterruptedException {
    Topology topology = driver.deployment().topology();
    List<NodeName> nodes = topology.dataNodesOf(side);
    long deadlineMs = ElapsedClock.SYSTEM.nowMs() + CATCH_UP_MS_MAX;
    while (true) {
      driver.execute(nodes.get(0), "FLUSH");
      Map<String, List<NodeName>> holders = new TreeMap<>();
      for (NodeName node : nodes) {
        driver
            .deployment()
            .node(node)
            .maintain("checksums")
            .lines()
            .filter(line -> line.contains(" points "))
            .forEach(line -> holders.computeIfAbsent(line, first -> new ArrayList<>()).add(node));
      }
      int regions = holders.size();
      holders.values().removeIf(same -> same.size() >= topology.replicas());
      if (holders.isEmpty()) {
        driver.note("the replicas of " + regions + " regions of the " + side + " are equal");
        return;
      } else if (ElapsedClock.SYSTEM.nowMs() > deadlineMs) {
        throw new ViolationException("replicas of the " + side + " differ: " + holders);
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
    }
  }
}
