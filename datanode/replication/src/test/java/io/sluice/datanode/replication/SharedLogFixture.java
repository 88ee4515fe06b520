package io.sluice.datanode.replication;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.datanode.replication.catchup.LogRetention;
import io.sluice.datanode.replication.hosts.DirectPeers;
import io.sluice.datanode.replication.hosts.HostCluster;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with one shared log, and the steps that tests of its regions have in common. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
abstract class SharedLogFixture {
  static final String DEVICE = "root.x.d";

  /** Rows from this timestamp on only fill the log. */
  private static final long WIDE = 1L << 40;

  @TempDir Path folder;
  final UUID log = UUID.randomUUID();
  final DirectPeers peers = new DirectPeers();
  HostCluster cluster;
  RegionGroups groups;

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  void start(RegionOptions options, int count) throws Exception {
    cluster = new HostCluster(folder, new HostNode.Setup(options, peers));
    groups = new RegionGroups(cluster);
    int[] members = new int[count];
    for (int node = 1; node <= count; node++) {
      cluster.startNode(node);
      members[node - 1] = node;
    }
    for (int node : members) {
      cluster.node(node).host.createShared(log, groups.members(members));
    }
  }

  /** Creates regions at the log's leader and returns their ids. */
  List<UUID> begin(int count) throws Exception {
    List<UUID> regions = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      UUID region = UUID.randomUUID();
      String database = "root.x" + i;
      groups.placeInLog(region, log, database);
      assertThat(cluster.node(groups.awaitLogLeader(log)).host.use(region)).isPresent();
      regions.add(region);
    }
    return regions;
  }

  void write(List<UUID> regions, long from, long to) throws Exception {
    List<CompletableFuture<ApplyResult>> answers = new ArrayList<>();
    for (long time = from; time < to; time++) {
      for (UUID region : regions) {
        answers.add(groups.leading(region).propose(row(DEVICE, "s", time, time * 31)));
      }
    }
    for (CompletableFuture<ApplyResult> answer : answers) {
      assertThat(answer.get(60, TimeUnit.SECONDS)).isInstanceOf(Applied.class);
    }
  }

  private static Map<Long, Long> points(LocalRegion region) throws Exception {
    TreeMap<Long, Long> points = new TreeMap<>();
    try (RegionView view = region.view()) {
      for (SealedFile file : view.files()) {
        PointsFileWriter.read(file.path(), points);
      }
      points.putAll(Writes.inMemory(view, DEVICE, "s"));
    }
    points.tailMap(WIDE).clear();
    return points;
  }

  void assertHold(List<UUID> regions, int rows) throws Exception {
    for (int node : cluster.runningIds()) {
      for (UUID id : regions) {
        await()
            .atMost(RegionGroups.PATIENCE)
            .untilAsserted(
                () ->
                    assertThat(cluster.node(node).host.find(id).map(SharedLogFixture::timesOf))
                        .as("region %s on node %s", id, node)
                        .hasValue(rows));
      }
    }
  }

  static int timesOf(LocalRegion region) {
    try {
      return points(region).size();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the directory of the log on a node. */
  Path raft(int node) {
    return cluster.folder(node).resolve("raft").resolve(log.toString());
  }

  void awaitFirstFileGone(int node) {
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(() -> LogRetention.closed(raft(node)).stream().noneMatch(one -> one.first() == 0));
  }

  /** More than one file of the log, and durable. */
  void fillLog(UUID region) throws Exception {
    for (int i = 0; i < 14; i++) {
      LogEntry wide = Writes.tablet("root.x.wide", WIDE + i * 5_000L, 5_000, 20);
      groups.apply(region, leader -> leader.propose(wide));
    }
    groups.apply(region, LocalRegion::flush);
  }
}
