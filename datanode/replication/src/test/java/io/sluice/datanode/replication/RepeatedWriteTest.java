package io.sluice.datanode.replication;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.replication.hosts.DirectPeers;
import io.sluice.datanode.replication.hosts.HostCluster;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.WriteId;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A write whose outcome its node did not hear is sent again, after others were acknowledged.
 *
 * <p>Bug put back and seen here: the second attempt applied like the first. While the replicas go
 * on running, Ratis's retry cache hides it for some seconds; a restart does not.
 */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@Tag("replicas")
@Tag("essential")
class RepeatedWriteTest {
  private static final String DEVICE = "root.x.d";
  private static final LogEntry DELETION =
      new LogEntry.DeleteData(List.of(PathPattern.parse(DEVICE + ".s")), TimeRange.ALL);

  @TempDir Path folder;
  private final UUID id = UUID.randomUUID();
  private final UUID writer = WriteId.newWriter();
  private HostCluster cluster;
  private RegionGroups groups;

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void start(int count) throws Exception {
    for (int node = 1; node <= count; node++) {
      cluster.startNode(node);
    }
  }

  private long lastDeletion() throws Exception {
    try (RegionView view = groups.leading(id).view()) {
      return view.lastDeletion();
    }
  }

  private void write(long number, boolean again, LogEntry entry) throws Exception {
    WriteId write = new WriteId(writer, number, again);
    groups.apply(id, leader -> leader.propose(entry, write));
  }

  @Test
  void isAppliedOnceWhoeverLeads() throws Exception {
    cluster =
        new HostCluster(folder, new HostNode.Setup(HostNode.small(64 << 20), new DirectPeers()));
    groups = new RegionGroups(cluster);
    start(3);
    groups.create(id, 1, 2, 3);
    write(0, false, row(DEVICE, "s", 1, 10));
    write(1, false, DELETION);
    long deletion = lastDeletion();
    write(2, false, row(DEVICE, "s", 1, 20)); // acknowledged to somebody else
    groups.handOver(id, groups.awaitLeader(id) % 3 + 1);
    write(1, true, DELETION);
    write(0, true, row(DEVICE, "s", 1, 10));
    assertThat(lastDeletion()).as("rows written since stay").isEqualTo(deletion);
    try (RegionView view = groups.leading(id).view()) {
      assertThat(Writes.inMemory(view, DEVICE, "s")).containsEntry(1L, 20L);
    }
  }

  @Test
  void isRememberedOverARestartFromTheManifest() throws Exception {
    cluster =
        new HostCluster(folder, new HostNode.Setup(HostNode.small(64 << 20), new DirectPeers()));
    groups = new RegionGroups(cluster);
    start(1);
    groups.create(id, 1);
    write(0, false, row(DEVICE, "s", 1, 10));
    write(1, false, DELETION);
    long deletion = lastDeletion();
    write(2, false, row(DEVICE, "s", 1, 20));
    groups.apply(id, LocalRegion::flush);
    cluster.node(1).stop();
    start(1);
    write(1, true, DELETION);
    assertThat(lastDeletion()).isEqualTo(deletion);
    assertThat(groups.leading(id).propose(DELETION, new WriteId(writer, 3, false)).get())
        .isInstanceOf(Applied.class);
    assertThat(lastDeletion()).as("another one").isGreaterThan(deletion);
  }
}
