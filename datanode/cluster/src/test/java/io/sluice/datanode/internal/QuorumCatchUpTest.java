package io.sluice.datanode.internal;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.loopback.CatalogGroups;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.loopback.RegionNode;
import io.sluice.datanode.replication.catchup.LogRetention;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.DurableRanges;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("replicas")
class QuorumCatchUpTest {
  /** The leader cannot commit anything until the returning member has copied its regions. */
  @Test
  void aMemberThatIsNeededForTheQuorumCopiesTheRegionsThroughThrift(@TempDir Path folder)
      throws Exception {
    try (var cluster = InProcessCluster.start(folder, 3, RegionNode.factory(HostNode.small(0)))) {
      CatalogGroups groups = new CatalogGroups(cluster);
      UUID region = groups.createSharedRegion("root.x", cluster.nodes);
      write(cluster.node(1), region, Writes.tablet("root.x.d", 0, 1, 1));
      RegionNode leader = groups.leader(region);
      RegionNode behind = cluster.node(leader.id % 3 + 1);
      RegionNode other = cluster.node(6 - leader.id - behind.id);
      behind.stop();
      for (int i = 0; i < 14; i++) {
        write(leader, region, Writes.tablet("root.x.wide", i * 5_000L, 5_000, 20));
      }
      leader.routes.to(region).flush().join();
      write(leader, region, Writes.tablet("root.x.d", 1, 1, 1));
      awaitFirstSegmentPurged(leader);
      awaitFirstSegmentPurged(other);
      other.stop();
      await().until(() -> groups.leaderNow(region).isEmpty());

      cluster.startNode(behind.id);

      write(leader, region, Writes.tablet("root.x.d", 2, 1, 1));
      long index = leader.host.find(region).orElseThrow().state().appliedIndex();
      await()
          .until(
              () ->
                  behind
                      .host
                      .find(region)
                      .filter(replica -> replica.state().appliedIndex() >= index)
                      .isPresent());
      assertThat(DurableRanges.firstAfter(behind.host.find(region).orElseThrow(), 0)).isPresent();
    }
  }

  /** Retries like a client. */
  private static void write(RegionNode node, UUID region, LogEntry entry) {
    await().until(() -> node.routes.to(region).propose(entry).join() instanceof Applied);
  }

  private static void awaitFirstSegmentPurged(RegionNode node) {
    Path log = node.folder.resolve("raft").resolve(node.host.logs().get(0).region().toString());
    await().until(() -> LogRetention.closed(log).stream().noneMatch(one -> one.first() == 0));
  }
}
