package io.sluice.datanode.pipe.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.FreeDelivered;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.FileSurveys;
import io.sluice.datanode.pipe.plan.DeliveredPoints;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.compact.FreeingPlan;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which series wait when the cloud is full, and which of them get its room. */
@Tag("pipes")
@Tag("essential")
class WaitingChoiceTest {
  @TempDir(factory = InMemory.class)
  Path folder;

  private DirectRegion edge;
  private DirectRegion cloud;
  private DirectPipe link;
  private DirectPipe.Definition pipe;
  private long time;

  @BeforeEach
  void open() throws IOException {
    edge = new DirectRegion(folder.resolve("edge"), new UUID(1, 1));
    cloud = new DirectRegion(folder.resolve("cloud"), new UUID(2, 2));
    link = new DirectPipe(edge, cloud, folder);
    pipe = link.create(1, false);
  }

  @AfterEach
  void close() {
    edge.close();
    cloud.close();
  }

  @Test
  void seriesThatWereDeletedAtTheCloudDoNotComeBack() throws IOException {
    cloud.seriesMax = 3;
    deliver("pump.temp", "jobs.a", "jobs.b");
    edge.seal();
    deliver("jobs.a");
    cloud.apply(new LogEntry.DeleteSeries(List.of(PathPattern.parse("root.line.jobs.*"))));
    deliver("line2.x", "line2.y", "line2.z");
    admit();
    assertThat(atCloud()).containsExactly("line2.x", "line2.y", "pump.temp");
    assertThat(waiting()).containsExactly("line2.z");
  }

  @Test
  void seriesThatCameFromTheCloudDoNotWait() throws IOException {
    cloud.seriesMax = 0;
    receive("cmd.before", null, new AppliedPosition(1, 1, 1));
    deliver("jobs.a");
    receive("cmd.after", new AppliedPosition(1, 1, 1), new AppliedPosition(1, 1, 2));
    deliver("jobs.b");
    assertThat(waiting()).containsExactly("jobs.a", "jobs.b");
  }

  @Test
  void aSeriesThatArrivedAfterTheRejectionDoesNotWaitWithItsDevice() throws IOException {
    cloud.seriesMax = 0;
    select("root.line.jobs.*");
    deliver("fan.rpm", "jobs.a", "jobs.b");
    cloud.seriesMax = 1;
    select("root.**");
    deliver();
    deliver("fan.load", "fan.rpm");
    assertThat(atCloud()).containsExactly("fan.rpm");
    assertThat(waiting()).containsExactly("fan.load", "jobs.a", "jobs.b");
    assertThat(link.rejections).isEqualTo(1);
  }

  @Test
  void noSeriesArrivesWithoutItsQualities() throws IOException {
    cloud.seriesMax = 2;
    deliver("pump.temp", "pump.rpm");
    deliver("jobs.a", "jobs.a@quality", "jobs.b", "jobs.b@quality", "pump.temp@quality");
    deliver("pump.rpm@quality");
    cloud.seriesMax = cloud.seriesCount() + 1;
    admit();
    assertThat(waiting()).containsExactly("jobs.b", "jobs.b@quality");
    assertThat(atCloud()).contains("pump.temp@quality", "pump.rpm@quality", "jobs.a@quality");
    assertThat(link.rejections).isEqualTo(1);
  }

  /** The overdraft of a full edge must suffice for all of its series. */
  @ParameterizedTest
  @ValueSource(ints = {1, 10, 1_000})
  void waitingTakesLessThanAQuarterOfTheSchemaMemory(int seriesPerDevice) throws IOException {
    cloud.seriesMax = 0;
    write(
        IntStream.range(0, 2_000)
            .mapToObj(i -> "j%d.s%d".formatted(i / seriesPerDevice, i))
            .toArray(String[]::new));
    long schemaBytes = edge.image().schemaHeapBytes();
    deliver();
    assertThat(waiting()).hasSize(2_000);
    assertThat(edge.image().schemaHeapBytes()).isLessThan(schemaBytes * 5 / 4);
  }

  @Test
  void anEdgeFreesItsOtherPointsWithSmallOrdersDuringAFlood() throws Exception {
    cloud.seriesMax = 1;
    deliver("pump.temp");
    write(IntStream.range(0, 3_000).mapToObj(i -> "jobs.s" + i).toArray(String[]::new));
    edge.seal();
    var surveys = new FileSurveys(DirectRegion.CUTTER);
    long position = link.resume(pipe, false);
    FreeingPlan plan =
        surveys
            .plan(
                edge,
                List.of(
                    new DeliveredPoints.Pipe(
                        1,
                        "p",
                        pipe.scope(),
                        FreeDelivered.TRUE,
                        Baseline.NONE,
                        position,
                        Optional.of(cloud.id()),
                        Optional.empty())),
                TimeRange.before(100),
                0,
                TimePrecision.MILLISECOND)
            .all()
            .getFirst();
    LogEntry.ExpiryOfPoints order =
        plan.next(new FreeingPlan.Offer(position, 100, 0), Long.MAX_VALUE / 2).orElseThrow();
    assertThat(LogEntryBytes.encode(order)).hasSizeLessThan(200);

    edge.order(order, List.of());
    assertThat(edge.values()).containsOnlyKeys(2L);
    cloud.seriesMax = Integer.MAX_VALUE;
    admit();
    assertThat(atCloud()).hasSize(3_001);
  }

  private void select(String pattern) {
    var selection = new PipeSelection(List.of(PathPattern.parse(pattern)), TimeRange.ALL);
    pipe = new DirectPipe.Definition(pipe.id(), pipe.scope().alteredTo(selection), false);
  }

  private void deliver(String... series) throws IOException {
    if (series.length > 0) {
      write(series);
    }
    link.resume(pipe, false);
  }

  private void admit() throws IOException {
    link.admitWaiting(pipe);
    deliver();
  }

  private void write(String... series) {
    time++;
    edge.apply(
        new LogEntry.InsertRows(
            Stream.of(series)
                .map(WaitingChoiceTest::series)
                .map(
                    one ->
                        new LogEntry.Row(
                            one.device(), false, time, List.of(one.spec()), List.of(time)))
                .toList()));
  }

  private void receive(String name, AppliedPosition expect, AppliedPosition set) {
    var points = new SeriesPoints(series(name).stored(), new long[] {1}, new long[] {1}, 1);
    var source = new Source(cloud.id(), cloud.id());
    assertThat(edge.apply(new LogEntry.LoadRows(source, Route.HERE, expect, set, List.of(points))))
        .isInstanceOf(ApplyResult.Applied.class);
  }

  private static SeriesInfo series(String name) {
    String[] nodes = name.split("\\.", -1);
    return new SeriesInfo(
        DirectRegion.DATABASE + "." + nodes[0], false, Writes.spec(nodes[1], TSDataType.INT64));
  }

  private List<String> atCloud() {
    return names(cloud.image().series(PipeSelection.ALL.patterns()).stream().map(SeriesInfo::key));
  }

  private List<String> waiting() {
    return names(edge.image().quarantine().of(1).held().map(QuarantinedSeries::key));
  }

  private static List<String> names(Stream<SeriesKey> keys) {
    return keys.map(key -> key.path().substring(DirectRegion.DATABASE.length() + 1)).toList();
  }
}
