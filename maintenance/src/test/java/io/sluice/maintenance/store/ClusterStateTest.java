package io.sluice.maintenance.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.raft.log.LiveLog.Position;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClusterStateTest {
  private static final UUID LOG = new UUID(1, 1);

  private static NodeBackup copy(int node, long term, long index, int votedFor) {
    LogState log = new LogState(new Position(term, index), votedFor, List.of(1, 2, 3));
    return new NodeBackup(NodeBackup.NO_NODE, node, 0, Map.of(), Map.of(LOG, log), new TreeMap<>());
  }

  private static int chosen(NodeBackup... copies) {
    return ClusterState.choose(List.of(copies), LOG, 3).dataNodeId();
  }

  @Test
  void leaderIsChosenEvenIfItWasCopiedFirst() {
    assertThat(chosen(copy(1, 5, 10, 1), copy(2, 5, 20, 1), copy(3, 5, 30, -1))).isEqualTo(1);
  }

  @Test
  void candidateThatLostIsNotChosen() {
    assertThat(chosen(copy(1, 5, 10, 1), copy(2, 5, 20, -1), copy(3, 5, 30, -1))).isEqualTo(3);
  }

  @Test
  void leaderOfAnEarlierTermIsNotChosen() {
    assertThat(chosen(copy(1, 5, 40, 1), copy(2, 5, 20, 1), copy(3, 6, 30, 2))).isEqualTo(3);
  }
}
