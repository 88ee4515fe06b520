package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.FlippedBit;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.verify.CorruptFileRepair;
import io.sluice.datanode.verify.RegionReport;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.RegionScrub;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/** An edge and a cloud with one region per database, for tests of selections. */
abstract class SelectingClusters extends ConnectedClusters {
  static final String DEVICE = "root.line.d";

  SelectingClusters() {
    super(1, 1);
    syncDeletions = true;
  }

  static PipeSelection selection(TimeRange times, String... patterns) {
    return new PipeSelection(Stream.of(patterns).map(PathPattern::parse).toList(), times);
  }

  /** Changes the selection of pipe 1. */
  final void alter(TimeRange times, String... patterns) throws Exception {
    scope = scope.alteredTo(selection(times, patterns));
    operate(PipeOperation.ALTER, 1);
  }

  /** Writes the same value to measurements of {@link #DEVICE} at each of the times. */
  static void write(PipeNode node, String measurements, Object value, long... times)
      throws Exception {
    TSDataType type = value instanceof Long ? TSDataType.INT64 : TSDataType.DOUBLE;
    List<SeriesSpec> specs =
        Stream.of(measurements.split(" ", -1)).map(name -> spec(name, type)).toList();
    List<Object> values = Collections.nCopies(specs.size(), value);
    node.write(
        new LogEntry.InsertRows(
            Arrays.stream(times)
                .mapToObj(time -> new LogEntry.Row(DEVICE, true, time, specs, values))
                .toList()),
        DEVICE);
  }

  static void delete(PipeNode node, String measurement, long first, long last) throws Exception {
    node.write(new LogEntry.DeleteData(pattern(measurement), new TimeRange(first, last)), DEVICE);
  }

  static void deleteSeries(PipeNode node, String measurement) throws Exception {
    node.write(new LogEntry.DeleteSeries(pattern(measurement)), DEVICE);
  }

  private static List<PathPattern> pattern(String measurement) {
    return List.of(PathPattern.parse(DEVICE + "." + measurement));
  }

  /** Waits until the pipe has caught up, and checks the cloud's points, such as "temp 5". */
  final void assertAtCloud(String... points) {
    awaitCaughtUp();
    assertThat(pointsAtCloud()).containsExactlyInAnyOrder(points);
  }

  final void awaitCaughtUp() {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .until(
            () ->
                edge.pipes().reports().stream()
                    .filter(feed -> feed.database().equals("root.line"))
                    .anyMatch(feed -> feed.position() >= line(edge).image().lastDataIndex()));
  }

  List<String> pointsAtCloud() {
    try {
      return cloud.points().keySet().stream().map(key -> key.replace(DEVICE + ".", "")).toList();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  static LocalRegion line(PipeNode node) {
    return regionOf(node, "root.line");
  }

  static LocalRegion regionOf(PipeNode node, String database) {
    return node.regions().stream()
        .filter(region -> region.database().equals(database))
        .findFirst()
        .orElseThrow();
  }

  final RegionReport verify() throws Exception {
    return edge.verifier()
        .verify(verified(), edge.clusterRegions.regionForWriting(DEVICE), "root.line");
  }

  /** Corrupts the cloud's first file and restores it from the edge. */
  final List<CorruptFileRepair.Outcome> corruptAndRestore() throws Exception {
    cloud.flush();
    SealedFile file = line(cloud).image().files().get(0);
    FlippedBit.at(file.path(), file.lengthBytes() / 2);
    RegionScrub scrubs = cloud.scrubs();
    long scrub = scrubs.begin(List.of(line(cloud).id()));
    await().atMost(PATIENCE).until(() -> scrubs.await(scrub, 1_000).done());
    return restore();
  }

  final List<CorruptFileRepair.Outcome> restore() throws Exception {
    return edge.verifier()
        .corruptFileRepair(false, syncDeletions)
        .repair(verified(), edge.clusterRegions.regionForWriting(DEVICE), "root.line");
  }

  /** Waits until the pipe has caught up, and checks the cloud's values, such as "temp 5=1". */
  void assertValuesAtCloud(String... values) throws Exception {
    awaitCaughtUp();
    assertThat(cloud.points().entrySet())
        .map(point -> point.toString().replace(DEVICE + ".", ""))
        .containsExactlyInAnyOrder(values);
  }
}
