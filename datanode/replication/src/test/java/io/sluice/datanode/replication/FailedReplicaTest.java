package io.sluice.datanode.replication;

import static io.sluice.storage.region.Writes.inMemory;
import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FlippedBit;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.hosts.DirectPeers;
import io.sluice.datanode.replication.hosts.HostCluster;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.replica.LocalRegion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replicas that cannot be opened: what goes on without them, and how they are made anew. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@Tag("replicas")
class FailedReplicaTest {
  private static final String DEVICE = "root.x.d1";

  @TempDir Path folder;
  private final UUID id = UUID.randomUUID();
  private HostCluster cluster;
  private RegionGroups groups;

  @BeforeEach
  void start() throws Exception {
    cluster =
        new HostCluster(folder, new HostNode.Setup(HostNode.small(64 << 20), new DirectPeers()));
    groups = new RegionGroups(cluster);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void write(UUID region, long time) throws Exception {
    groups.apply(region, leader -> leader.propose(row(DEVICE, "s", time, time)));
  }

  private void assertHolds(int node, UUID region, Long... times) {
    groups.awaitEqual(region);
    try (RegionView view = groups.replica(node, region).view()) {
      assertThat(inMemory(view, DEVICE, "s")).containsOnlyKeys(times);
    }
  }

  private Path log(int node) throws Exception {
    Path current = cluster.folder(node).resolve("raft").resolve(id.toString()).resolve("current");
    try (var files = Files.list(current)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("log_"))
          .min(Comparator.naturalOrder())
          .orElseThrow();
    }
  }

  private Path regionFolder(int node) {
    return cluster.folder(node).resolve("regions").resolve(id.toString());
  }

  @Test
  void theOthersServeBesideOneWhoseLogIsCorrupt() throws Exception {
    cluster.startNode(1);
    UUID healthy = UUID.randomUUID();
    groups.create(id, 1);
    groups.create(healthy, 1);
    for (long time = 1; time <= 3; time++) {
      write(id, time);
      write(healthy, time);
    }
    cluster.node(1).stop();
    Path log = log(1);
    FlippedBit.at(log, 60);
    byte[] corrupt = Files.readAllBytes(log);

    RegionHost host = cluster.startNode(1).host;

    assertThat(host.failed()).containsOnlyKeys(id);
    assertThat(host.failed().get(id)).contains(log.getParent().getParent().toString());
    assertHolds(1, healthy, 1L, 2L, 3L);
    assertThatThrownBy(() -> groups.create(id, 1))
        .as("the only copy is not replaced by an empty one")
        .isInstanceOf(StatusException.class)
        .hasMessageContaining("has failed");
    assertThat(log).as("kept as it is").hasBinaryContent(corrupt);
  }

  @Test
  @Tag("essential")
  void voteAndMembersReturnAfterAFullDiskHasEmptiedTheirFiles() throws Exception {
    cluster.startNode(1);
    cluster.startNode(2);
    groups.create(id, 1, 2);
    write(id, 1);
    groups.awaitEqual(id);
    cluster.node(1).stop();
    cluster.node(2).stop();
    Path members = log(1).resolveSibling("raft-meta.conf");
    byte[] stored = Files.readAllBytes(members);
    Files.write(members, new byte[0]);
    Files.write(members.resolveSibling("raft-meta"), new byte[0]);

    cluster.startNode(1);

    assertThat(members).hasBinaryContent(stored);
    cluster.startNode(2);
    write(id, 2);
    assertHolds(1, id, 1L, 2L);
  }

  @Test
  void oneOfThreeIsTakenInAnewAndGivenEverything() throws Exception {
    for (int node = 1; node <= 3; node++) {
      cluster.startNode(node);
    }
    groups.create(id, 1, 2, 3);
    write(id, 1);
    groups.awaitEqual(id);
    cluster.node(3).stop();
    DurableFiles.deleteTree(regionFolder(3));
    write(id, 2);

    RegionHost failed = cluster.startNode(3).host;
    assertThat(failed.failed().get(id)).contains("has no folder in");
    assertThatThrownBy(() -> failed.create(id, "root.x", groups.members(1, 2, 3)))
        .as("it has forgotten its votes and entries")
        .isInstanceOf(StatusException.class);

    int leader = groups.awaitLeader(id);
    cluster.node(leader).host.changeMembers(id, groups.members(1, 2));
    failed.join(id, "root.x");
    assertThat(failed.failed()).isEmpty();
    assertThat(failed.catchingUp(id)).isPresent();
    assertThat(cluster.folder(3).resolve("replaced").resolve(id.toString())).isNotEmptyDirectory();
    cluster.node(groups.awaitLeader(id)).host.changeMembers(id, groups.members(1, 2, 3));

    await().atMost(RegionGroups.PATIENCE).until(() -> failed.catchingUp(id).isEmpty());
    assertHolds(3, id, 1L, 2L);
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(() -> !Files.exists(cluster.folder(3).resolve("replaced").resolve(id.toString())));
  }

  @Test
  void oneOfTwoIsMadeAnewAsAMemberSinceTheOtherHasEverything() throws Exception {
    cluster.startNode(1);
    cluster.startNode(2);
    groups.create(id, 1, 2);
    write(id, 1);
    groups.handOver(id, 2); // so that the other must be elected
    cluster.node(2).stop();
    Files.delete(regionFolder(2).resolve("manifest-1"));

    RegionHost failed = cluster.startNode(2).host;
    assertThat(failed.failed().get(id)).contains("no manifest");
    LocalRegion again = failed.create(id, "root.x", groups.members(1, 2));

    write(id, 2);
    await().atMost(RegionGroups.PATIENCE).until(() -> failed.catchingUp(id).isEmpty());
    assertHolds(2, id, 1L, 2L);
    assertThat(groups.replica(1, id).state().members()).hasSize(2);
    assertThat(again.state().running()).isTrue();
    assertThat(groups.leading(id).readBarrier().get()).isInstanceOf(Applied.class);
  }
}
