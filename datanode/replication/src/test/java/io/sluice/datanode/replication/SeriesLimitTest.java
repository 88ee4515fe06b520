package io.sluice.datanode.replication;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.series;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.replication.hosts.DirectPeers;
import io.sluice.datanode.replication.hosts.HostCluster;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.PropertyChange;
import io.sluice.storage.region.image.SchemaGrowth;
import io.sluice.storage.region.store.SchemaMemory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the limit on schema memory at the leader and at the followers of a region. */
@Tag("replicas")
@Tag("essential")
class SeriesLimitTest {
  private static final UUID REGION = new UUID(2, 2);

  @TempDir Path directory;
  private final DirectPeers peers = new DirectPeers();

  private static ApplyResult propose(RegionGroups groups, LogEntry entry) {
    return groups.leading(REGION).propose(entry).join();
  }

  @Test
  void aFullLeaderRejectsOnlyEntriesThatAddToTheSchema() throws Exception {
    try (var cluster =
        new HostCluster(directory, new HostNode.Setup(HostNode.small(1 << 20), peers))) {
      RegionGroups groups = new RegionGroups(cluster);
      SchemaMemory schema = cluster.startNode(1).host.schemaMemory();
      groups.create(REGION, 1);
      groups.apply(REGION, region -> region.propose(row("root.x.d", "s", 1, 1)));
      long usedBytes = schema.usedBytes();
      schema.setLimit(usedBytes);
      List<SeriesInfo> added = List.of(series("root.x.d", "new", TSDataType.INT64));

      for (LogEntry growing :
          List.of(
              row("root.x.d", "new", 1, 1),
              tablet("root.x.new", 0, 1, 1),
              new LogEntry.CreateSeries(added, false),
              new LogEntry.AlterSeries(
                  new SeriesKey("root.x.d", "s"), new PropertyChange.AddTags(Map.of("k", "v"))))) {
        assertThat(propose(groups, growing))
            .isInstanceOfSatisfying(
                ApplyResult.Refused.class,
                refused -> assertThat(refused.code()).isEqualTo(StatusCode.SERIES_LIMIT));
      }
      assertThat(propose(groups, changeset(added)))
          .as("a pipe must retry")
          .isInstanceOfSatisfying(
              ApplyResult.Unavailable.class,
              waiting -> assertThat(waiting.code()).isEqualTo(StatusCode.SERIES_LIMIT));
      assertThat(propose(groups, row("root.x.d", "s", 2, 2)))
          .isInstanceOf(ApplyResult.Applied.class);
      assertThat(schema.usedBytes()).isEqualTo(usedBytes);

      schema.setLimit(0);
      assertThat(propose(groups, changeset(added)))
          .as("its file is not staged")
          .isInstanceOf(ApplyResult.Unavailable.class);
      assertThat(propose(groups, row("root.x.d", "new", 1, 1)))
          .isInstanceOf(ApplyResult.Applied.class);
      assertThat(schema.freeBytes())
          .as("no reservation is left")
          .isEqualTo(schema.limitBytes() - schema.usedBytes());
    }
  }

  @Test
  void aSenderAtItsShareLeavesRoomForAnotherInTheSameRegion() throws Exception {
    try (var cluster =
        new HostCluster(directory, new HostNode.Setup(HostNode.small(1 << 20), peers))) {
      RegionGroups groups = new RegionGroups(cluster);
      SchemaMemory schema = cluster.startNode(1).host.schemaMemory();
      schema.setLimit(50_000);
      groups.create(REGION, 1);
      groups.apply(REGION, region -> region.propose(row("root.x.d", "s", 1, 1)));

      int first = fill(groups, new UUID(5, 5));
      assertThat(schema.usedBytes()).isBetween(39_000L, 40_500L);
      int second = fill(groups, new UUID(6, 6));
      assertThat(second).isBetween(first / 6, first / 4);
      assertThat(propose(groups, row("root.x.d", "own", 1, 1)))
          .isInstanceOf(ApplyResult.Applied.class);

      // A full node may exceed its limit by half to omit what its own receiver rejects.
      schema.setLimit(schema.usedBytes());
      List<SeriesKey> keys =
          IntStream.range(0, 4_000).mapToObj(i -> new SeriesKey("root.x.d", "w" + i)).toList();
      assertThat(propose(groups, new LogEntry.AwaitRoom(1, 1, 0, keys)))
          .isInstanceOf(ApplyResult.Refused.class);
      assertThat(propose(groups, new LogEntry.AwaitRoom(1, 1, 0, keys.subList(0, 100))))
          .isInstanceOf(ApplyResult.Applied.class);
    }
  }

  /** Returns how many devices a sender can create. */
  private static int fill(RegionGroups groups, UUID sender) {
    AppliedPosition position = null;
    for (int devices = 0; ; devices++) {
      var series =
          new StoredSeries(
              "root.x.s%d_%d".formatted(sender.getLeastSignificantBits(), devices),
              "s",
              false,
              TSDataType.INT64,
              TSEncoding.PLAIN,
              CompressionType.LZ4);
      var next = new AppliedPosition(1, 1, devices + 1L);
      long reported = groups.leading(REGION).schemaBytesFreeFor(sender);
      ApplyResult result =
          propose(
              groups,
              new LogEntry.LoadRows(
                  new Source(sender, sender),
                  Route.HERE,
                  position,
                  next,
                  List.of(new SeriesPoints(series, new long[] {1}, new long[] {1}, 1))));
      assertThat(result instanceof ApplyResult.Applied)
          .as("%s with %d bytes of room", result, reported)
          .isEqualTo(
              SchemaGrowth.ofSeries(new SeriesKey(series.device(), "s"), true).bytes() <= reported);
      if (!(result instanceof ApplyResult.Applied)) {
        return devices;
      }
      position = next;
    }
  }

  @Test
  void aFullFollowerAppliesEverythingAndMakesItsLeaderStop() throws Exception {
    try (var cluster =
        new HostCluster(directory, new HostNode.Setup(HostNode.small(1 << 20), peers))) {
      RegionGroups groups = new RegionGroups(cluster);
      cluster.startNode(1);
      cluster.startNode(2);
      groups.create(REGION, 1, 2);
      groups.handOver(REGION, 1);
      cluster.node(2).host.schemaMemory().setLimit(1);
      peers.mute.add(2);
      groups.apply(REGION, region -> region.propose(row("root.x.d", "s", 1, 1)));
      peers.mute.clear();

      AtomicInteger device = new AtomicInteger();
      Awaitility.await()
          .atMost(RegionGroups.PATIENCE)
          .until(
              () -> propose(groups, row("root.x.d" + device.incrementAndGet(), "s", 1, 1)),
              result ->
                  result instanceof ApplyResult.Refused refused
                      && refused.message().contains("DataNode 2 is full"));

      groups.apply(REGION, region -> region.propose(row("root.x.d", "s", 2, 2)));
      groups.awaitEqual(REGION);
      assertThat(cluster.node(2).host.schemaMemory().usedBytes())
          .isPositive()
          .isEqualTo(cluster.node(1).host.schemaMemory().usedBytes());

      peers.mute.add(2);
      Awaitility.await("a follower that stops answering no longer counts as full")
          .atMost(RegionGroups.PATIENCE)
          .until(
              () -> propose(groups, row("root.x.d" + device.incrementAndGet(), "s", 1, 1)),
              ApplyResult.Applied.class::isInstance);
    }
  }

  private static LogEntry changeset(List<SeriesInfo> series) {
    Source source = new Source(new UUID(3, 3), new UUID(4, 4));
    return new LogEntry.LoadFile(
        source, null, new AppliedPosition(1, 1, 1), "file", 1, 0, series, new TimeRange(1, 2));
  }
}
