package io.sluice.storage.region.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.StoredPoints;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Streamed rows in a receiving region, read as a query reads them. */
class ReceivedRowsTest {
  private static final UUID CLUSTER = new UUID(1, 1);
  private static final UUID REGION = new UUID(2, 2);
  private static final Source A = new Source(new UUID(3, 3), new UUID(4, 4));
  private static final Source B = new Source(new UUID(5, 5), new UUID(6, 6));

  @TempDir Path folder;
  private final StoredPoints stored = new StoredPoints();
  private final List<LogEntry> log = new ArrayList<>();
  private final MemoryBudget budget = new MemoryBudget(1 << 30);
  private RegionStore store;

  @BeforeEach
  void create() throws IOException {
    RegionStore.create(folder, new ManifestIdentity(CLUSTER, REGION, "root.x"));
    open();
  }

  private void open() throws IOException {
    store =
        RegionStore.open(
            folder,
            CLUSTER,
            REGION,
            new TsFileSealer(SealOptions.DEFAULT),
            budget,
            MissingFiles.NOWHERE);
  }

  @AfterEach
  void close() throws IOException {
    store.close();
    stored.close();
    assertThat(budget.usedBytes()).isZero();
  }

  private ApplyResult apply(LogEntry entry) throws IOException {
    log.add(LogEntryBytes.decode(ByteBuffer.wrap(LogEntryBytes.encode(entry))));
    return store.apply(1, log.size(), log.get(log.size() - 1), null);
  }

  private void seal() throws IOException {
    apply(new LogEntry.Seal());
    while (store.flushWaits()) {
      store.flushNext();
    }
  }

  private void restart() throws IOException {
    store.close();
    open();
    for (long index = Math.max(0, store.image().index()) + 1; index <= log.size(); index++) {
      store.apply(1, index, log.get((int) index - 1), null);
    }
  }

  private static SeriesPoints column(String device, TSDataType type, long[] times, Object values) {
    var series =
        new StoredSeries(
            "root.x." + device, "s", false, type, TSEncoding.PLAIN, CompressionType.LZ4);
    return new SeriesPoints(series, times, values, times.length);
  }

  private LogEntry.LoadRows next(Source source, SeriesPoints... columns) {
    AppliedPosition now = store.image().appliedPositions().get(source);
    return new LogEntry.LoadRows(
        source, Route.HERE, now, new AppliedPosition(1, 1, log.size() + 1L), List.of(columns));
  }

  private LogEntry.LoadRows row(Source source, String device, long time, long value) {
    return next(source, column(device, TSDataType.INT64, new long[] {time}, new long[] {value}));
  }

  private Map<String, Long> points() throws Exception {
    return stored.of(store::view);
  }

  /** Expects the points in memory, after a replay, and in files. */
  private void assertAlways(Map<String, Long> expected) throws Exception {
    assertThat(points()).isEqualTo(expected);
    restart();
    assertThat(points()).isEqualTo(expected);
    seal();
    restart();
    assertThat(points()).isEqualTo(expected);
  }

  @Test
  void interleavedSendersMakeOneFileEach() throws Exception {
    for (int time = 0; time < 20; time++) {
      apply(row(A, "a", time, time));
      apply(row(B, "b", time, time));
      apply(Writes.row("root.x.a", "s", 100 + time, time));
    }
    assertThat(store.flushWaits()).isFalse();
    seal();
    assertThat(store.image().files())
        .extracting(SealedFile::route, SealedFile::start, SealedFile::end)
        .containsExactly(
            tuple(Route.of(A.clusterId()), 0L, 58L),
            tuple(Route.of(B.clusterId()), 1L, 59L),
            tuple(Route.HERE, 2L, 61L));
    restart();
    assertThat(points()).hasSize(60);
    assertThat(store.image().appliedPositions().get(A).index()).isEqualTo(58);
  }

  @Test
  void lastWriteWinsAcrossRoutes() throws Exception {
    apply(row(A, "d", 1, 10));
    apply(Writes.row("root.x.d", "s", 1, 11));
    apply(row(A, "d", 2, 20));
    apply(row(B, "d", 2, 21));
    apply(row(A, "d", 3, 30));
    apply(Writes.row("root.x.d", "s", 4, 40));
    apply(row(A, "d", 4, 41));
    assertAlways(
        Map.of("root.x.d.s 1", 11L, "root.x.d.s 2", 21L, "root.x.d.s 3", 30L, "root.x.d.s 4", 41L));
  }

  @Test
  void deletionOfASenderHidesOnlyItsRows() throws Exception {
    apply(row(A, "d", 1, 10));
    apply(row(B, "d", 2, 20));
    apply(Writes.row("root.x.d", "s", 3, 30));
    var deletion =
        new Deletion(TimeRange.ALL, false, List.of(new Deletion.Device("root.x.d", List.of("s"))));
    apply(
        new LogEntry.LoadDeletion(
            A, store.image().appliedPositions().get(A), new AppliedPosition(1, 1, 4), deletion));
    apply(row(A, "d", 4, 40));
    assertAlways(Map.of("root.x.d.s 2", 20L, "root.x.d.s 3", 30L, "root.x.d.s 4", 40L));
  }

  @Test
  void rowsInMemoryAreNotSeenAsLocal() throws Exception {
    apply(row(A, "d", 1, 10));
    apply(row(B, "d", 2, 20));
    try (RegionView view = store.view()) {
      assertThat(stored.of(() -> ViewPart.without(view, A.clusterId())))
          .containsOnlyKeys("root.x.d.s 2");
    }
  }

  @Test
  void repeatedAndOutdatedEntriesHaveNoEffect() throws Exception {
    LogEntry first = row(A, "d", 1, 10);
    apply(first);
    apply(Writes.row("root.x.d", "s", 1, 11));
    assertThat(apply(first)).isInstanceOf(ApplyResult.Applied.class);
    apply(row(A, "d", 2, 20));
    assertThat(apply(first)).isInstanceOf(ApplyResult.AppliedPositionMismatch.class);
    assertAlways(Map.of("root.x.d.s 1", 11L, "root.x.d.s 2", 20L));
  }

  @Test
  void conflictRejectsTheWholeEntry() throws Exception {
    apply(Writes.row("root.x.d", "s", 1, 11));
    ApplyResult result =
        apply(
            next(
                A,
                column("e", TSDataType.INT64, new long[] {1}, new long[] {1}),
                column("d", TSDataType.DOUBLE, new long[] {2}, new double[] {2})));
    assertThat(result).isInstanceOf(ApplyResult.Conflicts.class);
    assertThat(store.image().appliedPositions()).isEmpty();
    assertAlways(Map.of("root.x.d.s 1", 11L));
  }

  @Test
  void deadbandKeepsReceivedPoints() throws Exception {
    SeriesProperties deadband =
        new SeriesProperties(null, Map.of(), Map.of(), Map.of("loss", "sdt", "compdev", "100"));
    apply(
        new LogEntry.CreateSeries(
            List.of(
                Writes.series("root.x.d", "s", TSDataType.INT64).with(deadband),
                Writes.series("root.x.local", "s", TSDataType.INT64).with(deadband)),
            false));
    for (int time = 1; time <= 10; time++) {
      apply(row(A, "d", time, 5));
      apply(Writes.row("root.x.local", "s", time, 5));
    }
    seal();
    assertThat(points()).hasSize(10 + 2);
  }

  @Test
  void entryKeepsEveryTypeBitForBit() throws Exception {
    long[] times = {7, Long.MIN_VALUE};
    LogEntry entry =
        next(
            A,
            column("a", TSDataType.BOOLEAN, times, new boolean[] {true, false}),
            column("a", TSDataType.DATE, times, new int[] {20260101, -1}),
            column(
                "b", TSDataType.FLOAT, times, new float[] {-0f, Float.intBitsToFloat(0x7fc00123)}),
            column(
                "b",
                TSDataType.DOUBLE,
                new long[] {1},
                new double[] {Double.longBitsToDouble(0x7ff8000000000123L)}),
            column(
                "c",
                TSDataType.BLOB,
                times,
                new Binary[] {new Binary(new byte[0]), new Binary(new byte[] {0, -1})}));
    assertThat(LogEntryBytes.decode(ByteBuffer.wrap(LogEntryBytes.encode(entry)))).isEqualTo(entry);
  }
}
