package io.sluice.confignode.core.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.SimulationSize;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Grows a cloud with 100 edges for each DataNode. {@code -Dnodes} sets the final size. */
@Tag("replicas")
@Tag("essential")
class PlacementSimulationTest {
  private static final int NODES_MAX = SimulationSize.of("nodes", 20, 100);

  @Test
  void manyNodesEndEvenWithFewLogsAndLittleCopying() {
    var cluster = new BalancedCluster();
    Random random = new Random(1);
    long neededBytes = 0;
    int edges = 0;
    cluster.addNodes(2);
    for (int nodes :
        IntStream.of(3, 4, 6, 10, 20, 35, 50, 75, 99, 100)
            .filter(count -> count <= NODES_MAX)
            .toArray()) {
      int added = nodes - cluster.image.nodes().dataNodes().size();
      cluster.addNodes(added);
      neededBytes +=
          cluster.storedBytes().stream().mapToLong(Long::longValue).sum() / nodes * added;
      cluster.balance(true);
      for (; edges < 100 * nodes; edges++) {
        cluster.create("root.e" + edges, 3, 1, random.nextLong(10, 60) * BalancedCluster.GB);
      }
    }
    cluster.balance(true);

    Map<Integer, Long> logs =
        cluster.image.databases().logs().stream()
            .flatMap(log -> log.replicas().stream())
            .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
    double copied = (double) cluster.copiedBytes() / neededBytes;
    System.out.printf(
        Locale.ROOT,
        "data within %.1f%%, leaders within %.1f%%, %d logs, at most %d on a node, %d steps, %.2f times the least copying%n",
        100 * BalancedCluster.deviation(cluster.storedBytes()),
        100 * BalancedCluster.deviation(cluster.leaders()),
        cluster.image.databases().logs().size(),
        Collections.max(logs.values()),
        cluster.executed.size(),
        copied);
    assertThat(BalancedCluster.deviation(cluster.storedBytes())).isLessThan(0.1);
    assertThat(BalancedCluster.deviation(cluster.leaders())).isLessThan(0.1);
    assertThat(logs.values()).allMatch(count -> count <= Layout.LOGS_PER_NODE_MAX);
    assertThat(copied).isLessThan(2);
  }
}
