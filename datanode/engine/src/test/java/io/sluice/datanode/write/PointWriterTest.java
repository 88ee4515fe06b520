package io.sluice.datanode.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusCode;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.point.WiderType;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.memtable.PointRun;
import io.sluice.storage.region.memtable.TabletDecoder;
import io.sluice.storage.region.memtable.WrittenPoints;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Test;

class PointWriterTest {
  private final FakeCluster cluster = new FakeCluster();
  private final PointWriter writer = cluster.writer();

  private LogEntry.Row row(String device, long time, TSDataType type, Object value) {
    SeriesSpec spec = writer.storage().spec("s", type);
    return new LogEntry.Row(device, false, time, List.of(spec), List.of(value));
  }

  @Test
  void theCheckOfTimestampsCanBeTurnedOffForAllUsers() {
    PointWriter restricted = writer.restrictedBy(cluster, (template, measurement, created) -> {});
    List<LogEntry.Row> rows = List.of(row("root.db.d", Long.MAX_VALUE, TSDataType.INT32, 1));
    assertThat(restricted.writeRows(rows).get(0).code()).isEqualTo(StatusCode.SEMANTIC_ERROR);
    writer.checkTimes(false);
    assertThat(restricted.writeRows(rows)).containsExactly(WriteOutcome.DONE);
  }

  @Test
  void oneBadRowCostsOnlyItself() {
    writer.writeRows(List.of(row("root.db.d", 0, TSDataType.INT32, 1)));
    List<LogEntry.Row> rows = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      rows.add(
          i == 37 || i == 90
              ? row("root.db.d", i, TSDataType.INT64, 1L)
              : row("root.db.d", i, TSDataType.INT32, 1));
    }
    List<WriteOutcome> outcomes = writer.writeRows(rows);
    assertThat(IntStream.range(0, 100).filter(i -> !outcomes.get(i).done()))
        .containsExactly(37, 90);
    assertThat(outcomes.get(37).code()).isEqualTo(StatusCode.METADATA_ERROR);
    assertThat(pointsOf("root.db.d")).isEqualTo(98);
  }

  @Test
  void ofASingleRefusedRowTheRightValuesAreWritten() {
    writer.writeRows(List.of(row("root.db.d", 0, TSDataType.INT32, 1)));
    List<SeriesSpec> columns =
        List.of(
            writer.storage().spec("s", TSDataType.INT64),
            writer.storage().spec("t", TSDataType.BOOLEAN));
    List<WriteOutcome> outcomes =
        writer.writeRows(
            List.of(new LogEntry.Row("root.db.d", false, 1, columns, List.of(1L, true))));
    assertThat(outcomes.get(0).code()).isEqualTo(StatusCode.METADATA_ERROR);
    assertThat(pointsOf("root.db.d")).as("of s").isEqualTo(1);
    assertThat(cluster.entries(LogEntry.InsertRows.class))
        .last()
        .satisfies(entry -> assertThat(entry.rows().get(0).values()).containsExactly(true));
  }

  @Test
  void rowsOfAUnavailableRegionAreAllToBeSentAgain() throws Exception {
    writer.writeRows(List.of(row("root.db.d", 0, TSDataType.INT32, 1)));
    ((FakeRegionAccess) cluster.regionOf("root.db.d"))
        .answerNext(new ApplyResult.Unavailable(StatusCode.WRITE_REJECTED, "memory is full"));
    List<WriteOutcome> outcomes =
        writer.writeRows(
            List.of(
                row("root.db.d", 1, TSDataType.INT32, 1),
                row("root.db.d", 2, TSDataType.INT32, 1)));
    assertThat(outcomes)
        .containsOnly(new WriteOutcome(StatusCode.WRITE_REJECTED, "memory is full", true));
    assertThat(pointsOf("root.db.d")).isEqualTo(1);
  }

  @Test
  void manyRowsBecomeFewEntriesInOrder() {
    List<LogEntry.Row> rows =
        IntStream.range(0, 2_500).mapToObj(i -> row("root.db.d", 1, TSDataType.INT32, i)).toList();
    assertThat(writer.writeRows(rows)).allMatch(WriteOutcome::done);
    List<LogEntry.InsertRows> entries = cluster.entries(LogEntry.InsertRows.class);
    assertThat(entries).hasSize(3);
    assertThat(entries.stream().flatMap(entry -> entry.rows().stream()).toList()).isEqualTo(rows);
  }

  /**
   * The threads that complete entries free memory, and the next entry may have to wait for that.
   */
  @Test
  void entriesAreNeverProposedByTheThreadThatAnswersTheOneBefore() throws Exception {
    writer.writeRows(List.of(row("root.db.d", 0, TSDataType.INT32, 1)));
    FakeRegionAccess region = (FakeRegionAccess) cluster.regionOf("root.db.d");
    CompletableFuture<Void> onDisk = new CompletableFuture<>();
    region.onDisk = onDisk;
    Thread writing = Thread.currentThread();
    Set<Thread> proposers = ConcurrentHashMap.newKeySet();
    region.beforeEach =
        () -> {
          proposers.add(Thread.currentThread());
          Runnable answer =
              () -> {
                while (!onDisk.isDone() && writing.getState() != Thread.State.WAITING) {
                  Thread.onSpinWait();
                }
                onDisk.complete(null);
              };
          new Thread(answer, "answers").start();
        };
    List<LogEntry.Row> rows =
        IntStream.range(0, 2_500).mapToObj(i -> row("root.db.d", i, TSDataType.INT32, i)).toList();
    assertThat(writer.writeRows(rows)).allMatch(WriteOutcome::done);
    assertThat(proposers).containsExactly(writing);
  }

  @Test
  void codesBetweenNodesNeverReachAClient() throws Exception {
    writer.writeRows(List.of(row("root.db.d", 0, TSDataType.INT32, 1)));
    ((FakeRegionAccess) cluster.regionOf("root.db.d"))
        .answerNext(new ApplyResult.Unavailable(StatusCode.REGION_NOT_HERE, "moved"));
    assertThat(writer.writeRows(List.of(row("root.db.d", 1, TSDataType.INT32, 1))))
        .containsOnly(new WriteOutcome(StatusCode.DISPATCH_ERROR, "moved", true));
  }

  private LogEntry.Row row(String device, long time, boolean aligned, Object... columns) {
    List<SeriesSpec> specs = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (int i = 0; i < columns.length; i += 3) {
      specs.add(writer.storage().spec((String) columns[i], (TSDataType) columns[i + 1]));
      values.add(columns[i + 2]);
    }
    return new LogEntry.Row(device, aligned, time, specs, values);
  }

  @Test
  void narrowerNumbersGoIntoTheirSeries() {
    Object[][] cases = {
      {TSDataType.INT64, TSDataType.INT32, 7, 7L},
      {TSDataType.FLOAT, TSDataType.INT32, 7, 7f},
      {TSDataType.DOUBLE, TSDataType.INT32, 7, 7d},
      {TSDataType.DOUBLE, TSDataType.INT64, 7L, 7d},
      {TSDataType.DOUBLE, TSDataType.FLOAT, 21.3f, 21.3d},
      {TSDataType.TIMESTAMP, TSDataType.INT64, 7L, 7L},
    };
    for (int i = 0; i < cases.length; i++) {
      String device = "root.db.d" + i;
      Object zero = WiderType.value((TSDataType) cases[i][0], 0);
      writer.writeRows(List.of(row(device, 1, false, "s", cases[i][0], zero)));
      assertThat(writer.writeRows(List.of(row(device, 2, false, "s", cases[i][1], cases[i][2]))))
          .as(device)
          .containsOnly(WriteOutcome.DONE);
      assertThat(lastWritten(device, "s")).isEqualTo(cases[i][3]);
    }
  }

  @Test
  void aWrongColumnCostsItselfAlsoAmongManyRows() {
    writer.writeRows(List.of(row("root.db.d", 0, TSDataType.INT32, 1)));
    List<WriteOutcome> outcomes =
        writer.writeRows(
            List.of(
                row(
                    "root.db.d",
                    1,
                    false,
                    "s",
                    TSDataType.TEXT,
                    new Binary(new byte[1]),
                    "t",
                    TSDataType.BOOLEAN,
                    true),
                row("root.db.d", 1, false, "t", TSDataType.BOOLEAN, false),
                row("root.db.e", 1, false, "s", TSDataType.INT32, 1)));
    assertThat(outcomes).extracting(WriteOutcome::code).containsExactly(507, 200, 200);
    assertThat(outcomes.get(0).text()).contains("Fail to insert measurements [s] caused by");
    assertThat(lastWritten("root.db.d", "t")).as("the later row of one time wins").isEqualTo(false);
    assertThat(pointsOf("root.db.d")).isEqualTo(1);
  }

  private Object lastWritten(String device, String measurement) {
    return cluster.entries(LogEntry.InsertRows.class).stream()
        .flatMap(entry -> entry.rows().stream())
        .filter(row -> row.device().equals(device) && row.columns().size() == 1)
        .filter(row -> row.columns().get(0).measurement().equals(measurement))
        .reduce((before, last) -> last)
        .orElseThrow()
        .values()
        .get(0);
  }

  @Test
  void rowsAreWrittenAsTheDeviceIsAligned() {
    writer.writeRows(List.of(row("root.db.d", 0, true, "s", TSDataType.INT32, 1)));
    assertThat(
            writer.writeRows(
                List.of(
                    row("root.db.d", 1, false, "s", TSDataType.INT32, 1),
                    row("root.db.d", 2, false, "new", TSDataType.INT32, 1))))
        .containsOnly(WriteOutcome.DONE);
    assertThat(pointsOf("root.db.d")).isEqualTo(2);
  }

  private LogEntry.InsertTablet tablet(boolean aligned, long firstTime) {
    ByteBuffer times = ByteBuffer.allocate(16).putLong(firstTime).putLong(firstTime + 1).flip();
    ByteBuffer values = ByteBuffer.allocate(16 + 4);
    values.putInt(5).putInt(6).putInt(0).putInt(0);
    values.put((byte) 0).put((byte) 1).put((byte) 1).put((byte) 0).flip();
    return new LogEntry.InsertTablet(
        "root.db.d",
        aligned,
        List.of(
            writer.storage().spec("s", TSDataType.INT32),
            writer.storage().spec("t", TSDataType.TEXT)),
        2,
        LogEntry.TabletLayout.PLAIN,
        times,
        values.slice(0, 19));
  }

  @Test
  void aTabletKeepsTheColumnsThatFit() throws Exception {
    writer.writeRows(
        List.of(
            row("root.db.d", 0, true, "s", TSDataType.DOUBLE, 0d, "t", TSDataType.BOOLEAN, true)));
    WriteOutcome outcome = writer.writeTablet(tablet(false, 1));
    assertThat(outcome.code()).isEqualTo(StatusCode.METADATA_ERROR);
    assertThat(outcome.text()).contains("[t]", "registered type BOOLEAN, inserting type TEXT");
    List<LogEntry.InsertTablet> written = cluster.entries(LogEntry.InsertTablet.class);
    PointRun run = TabletDecoder.decode(written.get(written.size() - 1)).get(0);
    assertThat((double[]) run.values()).containsExactly(5, 6);
    assertThat(run.times()).containsExactly(1, 2);
    assertThat(pointsOf("root.db.d")).isEqualTo(3);
  }

  @Test
  void timesOfAnotherPrecisionAreRefused() {
    long nanos = 1_700_000_000_000_000_000L;
    assertThat(writer.writeTablet(tablet(false, nanos)).code()).isEqualTo(701);
    List<WriteOutcome> outcomes =
        writer.writeRows(
            List.of(
                row("root.db.d", nanos / 1_000, TSDataType.INT32, 1),
                row("root.db.d", nanos / 1_000_000, TSDataType.INT32, 1)));
    assertThat(outcomes).extracting(WriteOutcome::code).containsExactly(701, 200);
    assertThat(pointsOf("root.db.d")).isEqualTo(1);
  }

  @Test
  void whatNobodyWillSeeIsNoSuccess() {
    writer.writeRows(List.of(row("root.db.d", 0, TSDataType.INT32, 1)));
    cluster.setTtl("root.db", 1_000);
    List<WriteOutcome> outcomes =
        writer.writeRows(
            List.of(
                row("root.db.d", FakeCluster.NOW_MS - 1_001, TSDataType.INT32, 1),
                row("root.db.d", FakeCluster.NOW_MS - 1_000, TSDataType.INT32, 1)));
    assertThat(outcomes).extracting(WriteOutcome::code).containsExactly(607, 200);
    assertThat(outcomes.get(0).text()).startsWith("1 of 2 rows of root.db.d are older");
    WriteOutcome half = writer.writeTablet(tablet(false, FakeCluster.NOW_MS - 1_001));
    assertThat(half.code()).isEqualTo(607);
    assertThat(half.text()).startsWith("1 of 2 rows of root.db.d are older");
  }

  private int pointsOf(String device) {
    return cluster.databases.values().stream()
        .flatMap(List::stream)
        .mapToInt(region -> region.pointsOf(device, "s"))
        .sum();
  }

  @Test
  void anIntegerThatWouldBeRoundedIsRejectedByName() throws Exception {
    writer.writeRows(List.of(row("root.db.d", 0, TSDataType.DOUBLE, 1.5)));
    long inexact = (1L << 53) + 1;
    ByteBuffer times = ByteBuffer.allocate(16).putLong(2).putLong(3).flip();
    ByteBuffer values = ByteBuffer.allocate(16).putLong(inexact).putLong(7).flip();
    List<SeriesSpec> columns = List.of(writer.storage().spec("s", TSDataType.INT64));

    List<WriteOutcome> outcomes =
        List.of(
            writer.writeRows(List.of(row("root.db.d", 1, TSDataType.INT64, inexact))).get(0),
            writer.writeTablet(
                new LogEntry.InsertTablet(
                    "root.db.d", false, columns, 2, LogEntry.TabletLayout.PLAIN, times, values)));

    assertThat(outcomes)
        .allSatisfy(
            outcome -> assertThat(outcome.text()).contains("input " + inexact, "root.db.d.s"));
    List<LogEntry.InsertTablet> tablets = cluster.entries(LogEntry.InsertTablet.class);
    assertThat(WrittenPoints.of(tablets.get(tablets.size() - 1)).get(0).run().times())
        .containsExactly(3);
  }
}
