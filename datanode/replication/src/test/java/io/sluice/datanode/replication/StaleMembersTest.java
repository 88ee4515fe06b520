package io.sluice.datanode.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.sluice.common.raft.StalledFollower;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.hosts.DirectPeers;
import io.sluice.datanode.replication.hosts.HostCluster;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.datanode.replication.raft.RaftGroup;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A leader whose Raft server keeps something of an earlier change of members, seen in a storm that
 * moved replicas between nodes that died: every change failed for as long as it led, for hours if
 * nobody died. Without the new term in {@code RatisGroup.setMembers} the test here failed.
 */
@Tag("replicas")
class StaleMembersTest {
  private final UUID id = UUID.randomUUID();

  private static Object field(Object of, String name) throws Exception {
    Field field = of.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(of);
  }

  /** As Ratis 3.3.0 leaves it when what feeds a member that left is still among its appenders. */
  private void leaveAChangeBehind(RegionHost host) throws Exception {
    RaftServer server = (RaftServer) field(((HostMachine) field(host, "machine")).raft(), "server");
    Object role = field(server.getDivision(RaftGroupId.valueOf(id)), "role");
    Method leading = role.getClass().getDeclaredMethod("getLeaderState");
    leading.setAccessible(true);
    Object leader = ((Optional<?>) leading.invoke(role)).orElseThrow();
    Object pending = field(leader, "pendingRequests");
    Method add =
        pending.getClass().getDeclaredMethod("addConfRequest", SetConfigurationRequest.class);
    add.setAccessible(true);
    add.invoke(
        pending,
        new SetConfigurationRequest(
            ClientId.randomId(), server.getId(), RaftGroupId.valueOf(id), 1, List.of()));
  }

  @Test
  void aNewTermBeginsAndTheChangeGoesThrough(@TempDir Path folder) throws Exception {
    try (var cluster =
        new HostCluster(folder, new HostNode.Setup(HostNode.small(64 << 20), new DirectPeers()))) {
      RegionGroups groups = new RegionGroups(cluster);
      cluster.startNode(1);
      cluster.startNode(2);
      groups.create(id, 1);
      groups.awaitLeader(id);
      cluster.node(2).host.join(id, "root.x");
      leaveAChangeBehind(cluster.node(1).host);

      assertThatExceptionOfType(StatusException.class)
          .isThrownBy(() -> cluster.node(1).host.changeMembers(id, groups.members(1, 2)))
          .satisfies(e -> assertThat(e.code()).isEqualTo(StatusCode.REGION_NOT_HERE));

      await()
          .atMost(RegionGroups.PATIENCE)
          .ignoreExceptions()
          .untilAsserted(() -> cluster.node(1).host.changeMembers(id, groups.members(1, 2)));
    }
  }

  @Test
  void aNodeThatAlreadyHasTheWholeLogBecomesAMember(@TempDir Path folder) throws Exception {
    try (var cluster =
        new HostCluster(folder, new HostNode.Setup(HostNode.small(64 << 20), new DirectPeers()))) {
      RegionGroups groups = new RegionGroups(cluster);
      RegionHost leader = cluster.startNode(1).host;
      cluster.startNode(2);

      groups.create(id, 1);
      groups.awaitLeader(id);
      cluster.node(2).host.join(id, "root.x");
      StalledFollower.repeatUntil(
          "datanode-2",
          () ->
              assertThatExceptionOfType(StatusException.class)
                  .isThrownBy(() -> leader.changeMembers(id, groups.members(1, 2))),
          () ->
              groupAt(cluster.node(2).host).status().lastIndex()
                  == groupAt(leader).status().lastIndex());

      ExecutorService calls = Executors.newCachedThreadPool();
      try {
        Callable<Boolean> change =
            () -> {
              leader.changeMembers(id, groups.members(1, 2));
              return true;
            };
        await()
            .atMost(Duration.ofSeconds(60))
            .ignoreExceptions()
            .until(() -> calls.submit(change).get(1, TimeUnit.SECONDS));
      } finally {
        calls.shutdownNow();
      }
    }
  }

  private RaftGroup groupAt(RegionHost host) throws Exception {
    return ((HostedReplicas) field(host, "replicas")).running(id).orElseThrow().group();
  }
}
