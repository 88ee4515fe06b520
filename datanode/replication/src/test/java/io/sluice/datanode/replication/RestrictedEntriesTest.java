package io.sluice.datanode.replication;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.replication.hosts.DirectPeers;
import io.sluice.datanode.replication.hosts.HostCluster;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import io.sluice.storage.region.entry.PropertyChange;
import io.sluice.storage.region.replica.LocalRegion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an alias cannot lead a restricted entry to another series. */
@Tag("replicas")
@Tag("essential")
class RestrictedEntriesTest {
  private static final UUID REGION = new UUID(2, 2);
  private static final String DEVICE = "root.x.d";
  private static final List<PathPattern> OPEN = List.of(PathPattern.parse(DEVICE + ".open"));
  private static final List<PathPattern> SECRET = List.of(PathPattern.parse(DEVICE + ".secret"));

  @TempDir Path directory;

  private static LogEntry alias(String alias) {
    return new LogEntry.AlterSeries(
        new SeriesKey(DEVICE, "secret"), new PropertyChange.Upsert(alias, Map.of(), Map.of()));
  }

  /** Encodes and decodes the entry, as a DataNode does that forwards it to the leader. */
  private static LogEntry restricted(List<PathPattern> granted, LogEntry entry) throws IOException {
    return LogEntryBytes.decode(
        ByteBuffer.wrap(LogEntryBytes.encode(new LogEntry.Restricted(granted, entry))));
  }

  @Test
  void aliasThatIsStillBeingCreatedDoesNotRedirectAnEntry() throws Exception {
    try (var cluster =
        new HostCluster(
            directory, new HostNode.Setup(HostNode.small(1 << 20), new DirectPeers()))) {
      RegionGroups groups = new RegionGroups(cluster);
      cluster.startNode(1);
      groups.create(REGION, 1);
      groups.apply(REGION, region -> region.propose(row(DEVICE, "secret", 1, 1)));
      LocalRegion leader = groups.leading(REGION);

      for (LogEntry change :
          List.of(
              row(DEVICE, "open", 1, 2),
              new LogEntry.AlterSeries(
                  new SeriesKey(DEVICE, "open"), new PropertyChange.AddTags(Map.of("k", "v"))),
              new LogEntry.DeleteData(OPEN, TimeRange.ALL),
              new LogEntry.DeleteSeries(OPEN))) {
        LogEntry forbidden = restricted(OPEN, change);
        assertThat(leader.propose(alias("other")).join()).isInstanceOf(ApplyResult.Applied.class);
        CompletableFuture<ApplyResult> renaming = leader.propose(alias("open"));

        assertThat(leader.propose(forbidden).join())
            .as("%s", change)
            .isInstanceOfSatisfying(
                ApplyResult.Refused.class,
                refused -> assertThat(refused.code()).isEqualTo(StatusCode.NO_PERMISSION));
        assertThat(renaming.join()).isInstanceOf(ApplyResult.Applied.class);
        assertThat(leader.propose(restricted(SECRET, change)).join())
            .isInstanceOf(ApplyResult.Applied.class);
      }

      assertThat(leader.image().series(SECRET)).isEmpty();
      assertThat(leader.propose(restricted(OPEN, tablet(DEVICE, 0, 3, 1))).join())
          .isInstanceOf(ApplyResult.Applied.class);
    }
  }
}
