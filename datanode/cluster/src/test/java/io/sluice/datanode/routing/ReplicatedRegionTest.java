package io.sluice.datanode.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.rpc.ChangeRegionMembersReq;
import io.sluice.common.rpc.CreateRegionReq;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.rpc.RegionPeer;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.SharedDevice;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.loopback.CatalogGroups;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.loopback.LoopbackNode;
import io.sluice.datanode.loopback.RegionNode;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.tsfile.enums.TSDataType;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real regions with three replicas, accessed through every node. */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
@Tag("replicas")
class ReplicatedRegionTest {
  private static final String DEVICE = "root.v.d0";
  private static final Duration LONG = Duration.ofSeconds(60);

  @TempDir Path folder;
  private InProcessCluster<RegionNode> cluster;
  private CatalogGroups groups;
  private UUID region;
  private final Map<String, String> written = new TreeMap<>();
  private long nextTime;

  @BeforeEach
  void open() throws Exception {
    cluster = InProcessCluster.start(folder, 4, RegionNode.factory(RegionOptions.DEFAULT));
    groups = new CatalogGroups(cluster);
    region = groups.createRegion(cluster.nodes.subList(0, 3));
    groups.leader(region);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void write(RegionNode through, int rows) {
    for (int i = 0; i < rows; i++) {
      long time = nextTime++;
      ApplyResult result =
          through.routes.to(region).propose(Writes.row(DEVICE, "s0", time, time * 7)).join();
      assertThat(result).isInstanceOf(ApplyResult.Applied.class);
      written.put(DEVICE + ".s0 " + time, String.valueOf(time * 7));
    }
  }

  private void everyNodeReadsWhatWasWritten() throws Exception {
    for (RegionNode node : cluster.nodes) {
      if (node.alive) {
        assertThat(node.points(region)).isEqualTo(written);
      }
    }
  }

  @Test
  void writesGoOnThroughAnyNodeWhenTheLeaderDies() throws Exception {
    cluster.nodes.forEach(node -> write(node, 10)); // also through one that holds no replica
    everyNodeReadsWhatWasWritten();

    RegionNode leader = groups.leader(region);
    leader.stop();
    List<RegionNode> others = cluster.runningNodes();
    others.forEach(node -> write(node, 10));
    everyNodeReadsWhatWasWritten();

    assertThat(others.get(0).routes.to(region).flush().join())
        .isInstanceOf(ApplyResult.Applied.class);
    others.forEach(node -> write(node, 10));
    everyNodeReadsWhatWasWritten();
  }

  @Test
  void aFreshMemberIsFedSealedFilesAndLeadsWhenItIsAsked() throws Exception {
    for (int i = 0; i < 3; i++) {
      write(cluster.nodes.get(i), 20);
      assertThat(cluster.nodes.get(0).routes.to(region).flush().join())
          .isInstanceOf(ApplyResult.Applied.class);
    }
    write(cluster.nodes.get(0), 5);
    RegionNode leader = groups.leader(region);
    RegionNode fresh = cluster.nodes.get(3);
    RegionNode leaving =
        cluster.nodes.subList(0, 3).stream().filter(node -> node != leader).findFirst().get();
    List<RegionNode> members = cluster.nodes.stream().filter(node -> node != leaving).toList();

    RegionInfo info = new RegionInfo(1, region.toString(), CatalogGroups.DATABASE, List.of(), 0);
    CatalogGroups.require(
        fresh.service.createRegion(new CreateRegionReq(info, List.of()).setJoins(true)));
    CatalogGroups.require(
        leader.service.changeRegionMembers(
            new ChangeRegionMembersReq(
                region.toString(),
                members.stream()
                    .map(node -> new RegionPeer(node.id, node.location().getRegionRaft()))
                    .toList())));
    CatalogGroups.require(leaving.service.deleteRegion(region.toString()));
    groups.place(region, members);
    everyNodeReadsWhatWasWritten();

    CatalogGroups.require(leader.service.transferRegionLeader(region.toString(), fresh.id));
    Awaitility.await()
        .atMost(LONG)
        .untilAsserted(() -> assertThat(groups.leaderNow(region)).contains(fresh));
    everyNodeReadsWhatWasWritten();
    cluster.nodes.forEach(node -> write(node, 5));
    everyNodeReadsWhatWasWritten();
  }

  @Test
  void aFileLoadedThroughAFollowerIsOnEveryReplica() throws Exception {
    write(cluster.nodes.get(0), 1);
    RegionNode leader = groups.leader(region);
    RegionNode sender = cluster.nodes.get(3);
    byte[] bytes = new byte[3 << 20];
    Path file = Files.write(folder.resolve("piece"), bytes);
    RegionAccess access = sender.routes.to(region);
    access.stage(file, "piece-1.tsfile");
    int crc = DurableFiles.crc32c(file);
    assertThat(leader.host.find(region).get().loadFile("piece-1.tsfile", bytes.length, crc))
        .isPresent();

    LogEntry load =
        new LogEntry.LoadFile(
            new Source(UUID.randomUUID(), UUID.randomUUID()),
            null,
            new AppliedPosition(1, 1, 1),
            "piece-1.tsfile",
            bytes.length,
            crc,
            List.of(),
            new TimeRange(0, 1));
    assertThat(access.propose(load).join()).isInstanceOf(ApplyResult.Applied.class);
    for (RegionNode node : cluster.nodes.subList(0, 3)) {
      Awaitility.await()
          .atMost(LONG)
          .until(
              () ->
                  node.host
                      .find(region)
                      .get()
                      .loadFile("piece-1.tsfile", bytes.length, crc)
                      .isPresent());
    }
  }

  /** Fails if a leader accepts a file only for a region that already has rows. */
  @Test
  void theFirstFileOfARegionMayComeBeforeAnyRow() throws Exception {
    region = groups.createSharedRegion("root.w", cluster.nodes.subList(0, 3));
    for (RegionNode node : cluster.nodes) {
      assertThat(load(node, UUID.randomUUID(), 1)).isInstanceOf(ApplyResult.Applied.class);
    }
  }

  private ApplyResult load(RegionNode through, UUID sender, long index) throws Exception {
    Path file = changeset(sender, index);
    LogEntry.LoadFile entry = entry(file, sender, index);
    RegionAccess access = through.routes.to(region);
    access.stage(file, entry.stagedName());
    return access.propose(entry).join();
  }

  private Path changeset(UUID sender, long index) throws Exception {
    return Files.writeString(folder.resolve(sender + "-" + index), sender + " " + index);
  }

  private static LogEntry.LoadFile entry(Path file, UUID sender, long index) throws Exception {
    return new LogEntry.LoadFile(
        new Source(sender, sender),
        index == 1 ? null : new AppliedPosition(1, 1, index - 1),
        new AppliedPosition(1, 1, index),
        file.getFileName() + ".tsfile",
        Files.size(file),
        DurableFiles.crc32c(file),
        List.of(Writes.series(DEVICE, "s", TSDataType.INT64)),
        new TimeRange(index, index));
  }

  /** Fails if the leader's answer does not include it. */
  @Test
  void sendersOfOneDeviceThroughDifferentNodesAreToldOfEachOther() throws Exception {
    UUID one = UUID.randomUUID();
    UUID two = UUID.randomUUID();
    RegionNode first = cluster.nodes.get(0);
    RegionNode second = cluster.nodes.get(1);
    assertThat(load(first, one, 1)).matches(result -> sharedWith(result) == null);
    assertThat(load(second, two, 1)).matches(result -> one.equals(sharedWith(result)));
    assertThat(load(first, one, 2)).matches(result -> two.equals(sharedWith(result)));
    assertThat(load(first, one, 3)).matches(result -> sharedWith(result) == null);

    RegionNode leader = groups.leader(region);
    leader.stop();
    groups.leader(region);
    RegionNode other = leader == second ? first : second;
    assertThat(load(other, two, 2)).matches(result -> one.equals(sharedWith(result)));
  }

  /**
   * Fails with this bug: waiting half a minute for the dead leader. The region had no leader until
   * its successor had the file.
   */
  @Test
  void whoLacksAFileWhenTheLeaderDiesHasItFromTheOtherSurvivorSoon() throws Exception {
    UUID sender = UUID.randomUUID();
    RegionNode leader = groups.leader(region);
    List<RegionNode> survivors =
        cluster.nodes.subList(0, 3).stream().filter(node -> node != leader).toList();
    LocalRegion lacking = survivors.get(1).host.find(region).orElseThrow();
    Path file = changeset(sender, 1);
    LogEntry.LoadFile entry = entry(file, sender, 1);
    for (RegionNode node : List.of(leader, survivors.get(0))) {
      Path staging = node.host.find(region).orElseThrow().stagingFolder();
      new StagingFolder(staging).adopt(file, entry.stagedName());
    }
    leader.cutCalls.set(LoopbackNode.ALL_CALLS);
    survivors.get(1).cutCalls.set(LoopbackNode.ALL_CALLS);
    assertThat(leader.host.find(region).orElseThrow().propose(entry).join())
        .isInstanceOf(ApplyResult.Applied.class);
    Awaitility.await().atMost(LONG).until(() -> leader.cutCalls.get() < LoopbackNode.ALL_CALLS);
    leader.stop();
    Awaitility.await()
        .atMost(Duration.ofSeconds(20))
        .until(() -> entry.set().equals(lacking.image().appliedPositions().get(entry.source())));
    survivors.get(1).cutCalls.set(0);
    assertThat(load(survivors.get(1), sender, 2)).isInstanceOf(ApplyResult.Applied.class);
  }

  private static UUID sharedWith(ApplyResult result) {
    SharedDevice shared = ((ApplyResult.Applied) result).shared();
    return shared == null ? null : shared.otherClusterId();
  }
}
