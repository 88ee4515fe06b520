package io.sluice.datanode.quota;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.series;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.SpaceQuotaInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.SeriesRoom;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.loopback.RegionNode;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.request.SchemaShareRequest;
import io.sluice.datanode.request.SeriesNamesRequest;
import io.sluice.datanode.request.SpaceUsage;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("replicas")
@Tag("essential")
class SpaceQuotasTest {
  private static final long NONE = Long.MAX_VALUE;
  private static final int DEVICES = 8;

  private final List<SpaceQuotas> quotas = new ArrayList<>();
  private InProcessCluster<RegionNode> cluster;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    cluster = InProcessCluster.start(directory, 2, RegionNode.factory(HostNode.small(1 << 20)));
    for (RegionNode node : cluster.nodes) {
      SpaceQuotas own = new SpaceQuotas(node.clusterRegions);
      quotas.add(own);
      node.host.limitSpaceTo(own);
    }
  }

  @AfterEach
  void stop() {
    quotas.forEach(SpaceQuotas::close);
    cluster.close();
  }

  @Test
  void limitsApplyToTheSumOfAllRegions() throws Exception {
    for (int i = 0; i < DEVICES; i++) {
      assertApplied(write("root.a.d" + i, "s"));
    }
    assertThat(cluster.node(1).clusterRegions.regionOf("root.a.d0").flush().join())
        .isInstanceOf(ApplyResult.Applied.class);
    SpaceUsage used = SpaceQuotas.measure(cluster.node(2).clusterRegions, "root.a");
    assertThat(used.devices()).isEqualTo(DEVICES);
    assertThat(SpaceQuotas.measure(cluster.node(2).clusterRegions, "root.absent"))
        .isEqualTo(SpaceUsage.NONE);

    List<String> listed = new ArrayList<>();
    for (RegionAccess region : cluster.node(2).clusterRegions.regions("root.a")) {
      listed.addAll(region.ask(new SeriesNamesRequest("root.a", "root.a.d3")).keySet());
      assertThat(region.ask(new SchemaShareRequest(new UUID(3, 3)))).isPositive();
    }
    assertThat(listed)
        .containsExactlyInAnyOrder("root.a.d4", "root.a.d5", "root.a.d6", "root.a.d7");

    limit(DEVICES, NONE, NONE);
    assertRejected(write("root.a.more", "s"), "number of devices");
    assertApplied(write("root.a.d0", "second"));
    assertApplied(write("root.b.d0", "s"));

    limit(NONE, DEVICES + 1, NONE);
    assertRejected(write("root.a.d1", "second"), "number of timeseries");
    assertWaits(propose("root.a.d1", changeset("root.a.d1", "second")), StatusCode.SERIES_LIMIT);
    assertApplied(write("root.a.d1", "s"));
    assertApplied(
        propose(
            "root.a.d0",
            new LogEntry.DeleteSeries(List.of(PathPattern.parse("root.a.d0.second")))));
    quotas.forEach(SpaceQuotas::measureAll);
    assertApplied(write("root.a.d1", "second"));

    limit(NONE, NONE, used.diskBytes());
    assertWaits(write("root.a.d1", "s"), StatusCode.READ_ONLY);
    assertWaits(propose("root.a.d1", changeset("root.a.d1", "s")), StatusCode.READ_ONLY);
    assertApplied(
        propose(
            "root.a.d1",
            new LogEntry.DeleteData(List.of(PathPattern.parse("root.a.**")), TimeRange.ALL)));

    limit(NONE, NONE, 1 << 30);
    assertApplied(write("root.a.d1", "s"));
  }

  @Test
  void aQuotaAboveDatabasesLimitsThemTogether() throws Exception {
    for (String database : List.of("root.a.plant", "root.a.summary", "root.ab.plant")) {
      cluster.configNode.createDatabase(new CreateDatabaseReq(database, true));
      cluster.refresh();
      assertApplied(write(database + ".d", "s"));
    }
    ClusterRegions regions = cluster.node(2).clusterRegions;
    regions.regionOf("root.a.plant.d").flush().join();

    limit(NONE, 3, NONE);
    assertThat(SpaceQuotas.room(regions, "root.a.plant").series()).isEqualTo(1);
    assertThat(SpaceQuotas.room(regions, "root.ab.plant")).isEqualTo(SeriesRoom.UNLIMITED);
    assertApplied(write("root.a.summary.d", "t"));
    quotas.forEach(SpaceQuotas::measureAll);
    assertRejected(write("root.a.plant.d", "t"), "upper limit of 3 for root.a.");
    assertApplied(write("root.ab.plant.d", "t"));

    limit(NONE, NONE, 1);
    assertWaits(write("root.a.summary.d", "s"), StatusCode.READ_ONLY);
    assertApplied(write("root.ab.plant.d", "s"));
  }

  private void limit(long devices, long series, long diskBytes) throws StatusException {
    cluster.configNode.change(
        catalog ->
            catalog.setQuotas(Map.of("root.a", new SpaceQuotaInfo(devices, series, diskBytes))));
    cluster.refresh();
    quotas.forEach(SpaceQuotas::measureAll);
  }

  private ApplyResult write(String device, String measurement) throws StatusException {
    return propose(device, row(device, measurement, 1, 1));
  }

  private ApplyResult propose(String device, LogEntry entry) throws StatusException {
    RegionAccess region = cluster.node(1).clusterRegions.regionForWriting(device);
    return region.propose(entry).join();
  }

  private static LogEntry changeset(String device, String measurement) {
    return new LogEntry.LoadFile(
        new Source(new UUID(3, 3), new UUID(4, 4)),
        null,
        new AppliedPosition(1, 1, 1),
        "file",
        1,
        0,
        List.of(series(device, measurement, TSDataType.INT64)),
        new TimeRange(1, 2));
  }

  private static void assertApplied(ApplyResult result) {
    assertThat(result).isInstanceOf(ApplyResult.Applied.class);
  }

  private static void assertRejected(ApplyResult result, String text) {
    assertThat(result)
        .isInstanceOfSatisfying(
            ApplyResult.Refused.class, refused -> assertThat(refused.message()).contains(text));
  }

  /** A sender keeps what is unavailable, and tries again. */
  private static void assertWaits(ApplyResult result, int code) {
    assertThat(result)
        .isInstanceOfSatisfying(
            ApplyResult.Unavailable.class, waiting -> assertThat(waiting.code()).isEqualTo(code));
  }
}
