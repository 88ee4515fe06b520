package io.sluice.datanode.replication.catchup;

import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.NodeTls;
import io.sluice.datanode.replication.PointsFileWriter;
import io.sluice.datanode.replication.hosts.DirectPeers;
import io.sluice.datanode.replication.hosts.HostCluster;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.datanode.replication.replica.FileTools;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A replica that follows has no writers to hold up: it holds up itself.
 *
 * <p>Known bug that was put in: entries are applied whatever memory is in use.
 */
@Tag("replicas")
class CatchUpMemoryTest {
  private static final int REGIONS = 10;
  private static final int RANGES = 5;
  private static final long MEMTABLE_BYTES_MAX = 128 << 10;

  /** At most, of 1,000 rows with a DOUBLE. */
  private static final long TABLET_BYTES = 24 << 10;

  @TempDir Path folder;
  private final CountDownLatch written = new CountDownLatch(1);
  private HostCluster cluster;
  private RegionGroups groups;

  @AfterEach
  void stop() {
    written.countDown();
    cluster.close();
  }

  /** The third node's disk takes nothing until {@link #written}. */
  private SealedFileWriter writer() {
    SealedFileWriter usual = new PointsFileWriter();
    return (target, devices) -> {
      if (target.startsWith(cluster.folder(3))) {
        try {
          written.await();
        } catch (InterruptedException e) {
          throw new IOException(e);
        }
      }
      return usual.write(target, devices);
    };
  }

  private long memtableBytes(int node) {
    return cluster.node(node).host.all().stream()
        .mapToLong(region -> region.figures().memtableBytes())
        .sum();
  }

  @Test
  void manyRegionsThatCatchUpTogetherKeepWithinTheirMemory() throws Exception {
    RegionOptions options =
        new RegionOptions(
            64 << 20, 600_000, 50, MEMTABLE_BYTES_MAX, 32 << 20, 60_000, 64 << 20, 64 << 20);
    cluster =
        HostCluster.start(
            folder,
            3,
            new HostNode.Setup(
                options, new DirectPeers(), FileTools.writing(writer()), NodeTls.OFF));
    groups = new RegionGroups(cluster);
    List<UUID> regions = new ArrayList<>();
    for (int i = 0; i < REGIONS; i++) {
      regions.add(new UUID(9, i));
      groups.create(regions.get(i), 1, 2, 3);
    }
    cluster.node(3).stop();
    for (int range = 0; range < RANGES; range++) {
      for (UUID id : regions) {
        LogEntry rows = tablet("root.x.d", range * 2_000L, 1_000, 1);
        groups.apply(id, region -> region.propose(rows));
        groups.apply(id, LocalRegion::flush);
      }
    }
    cluster.startNode(3);
    // Each region may have let in an entry just before the limit.
    long bytesMax = MEMTABLE_BYTES_MAX * 5 / 4 + REGIONS * TABLET_BYTES;
    Awaitility.await()
        .during(Duration.ofMillis(500))
        .atMost(RegionGroups.PATIENCE)
        .failFast(
            "the replicas that catch up hold more rows than their node has memory for",
            () -> memtableBytes(3) > bytesMax)
        .until(() -> memtableBytes(3) >= MEMTABLE_BYTES_MAX * 5 / 4);
    written.countDown();
    for (UUID id : regions) {
      groups.awaitEqual(id);
      assertThat(groups.replica(3, id).durableIndex()).isPositive();
    }
  }
}
