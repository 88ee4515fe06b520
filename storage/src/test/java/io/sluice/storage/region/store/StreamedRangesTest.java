package io.sluice.storage.region.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Test;

/** Which rows a pipe gets from memory, and when it has to send files. */
class StreamedRangesTest extends StoreFixture {
  private static final MemoryRows.Holder PIPE = new MemoryRows.Holder(1, 1);
  private static final Route RECEIVED = Route.of(SOURCE.clusterId());

  private Predicate<Route> sent = route -> true;

  private void write(long time) throws IOException {
    apply(Writes.row("root.x.local", "s", time, time));
  }

  private void receive(long time) throws IOException {
    var series =
        new StoredSeries(
            DEVICE, "s", false, TSDataType.INT64, TSEncoding.PLAIN, CompressionType.LZ4);
    var points = new SeriesPoints(series, new long[] {time}, new long[] {time}, 1);
    apply(
        new LogEntry.LoadRows(
            SOURCE,
            Route.HERE,
            store.image().appliedPositions().get(SOURCE),
            position(index + 1),
            List.of(points)));
  }

  private Optional<MemoryRows.Slice> next(long after) {
    return store
        .memoryRows()
        .next(PIPE, new MemoryRows.Request(after, Long.MAX_VALUE, 0, 8192, sent));
  }

  private void assertSlice(long after, long end, long... times) {
    MemoryRows.Slice slice = next(after).orElseThrow();
    assertThat(slice.end()).isEqualTo(end);
    assertThat(
            slice.points().stream()
                .flatMapToLong(one -> Arrays.stream(one.times(), 0, one.count()))
                .toArray())
        .containsExactly(times);
  }

  @Test
  void rejectedWritesAreNotSent() throws Exception {
    write(10);
    assertThat(apply(Writes.tablet("root.x.local", 20, 1, 1)))
        .isInstanceOf(ApplyResult.Applied.class);
    assertThat(apply(Writes.row("root.x.local", "s0", 30, 1)))
        .isInstanceOf(ApplyResult.Refused.class);
    assertSlice(0, 2, 10, 20);
    assertThat(next(2)).isEmpty();
  }

  @Test
  void begunRangeIsFinishedAfterItsFlush() throws Exception {
    write(10);
    assertSlice(0, 1, 10);
    write(11);
    seal();
    write(12);
    assertSlice(1, 3, 11);
    assertSlice(2, 3);
    assertSlice(3, 4, 12);
    store.memoryRows().release(1, 3);
    assertThat(next(1)).isEmpty();
  }

  @Test
  void closedRangeThatWasNotBegunGoesAsAFile() throws Exception {
    store.memoryRows().hold(PIPE);
    write(10);
    seal();
    write(11);
    assertThat(next(0)).isEmpty();
    assertThat(store.memoryRows().next(PIPE, new MemoryRows.Request(0, 1, 1, 8192, sent)))
        .as("a receiving region is inside it")
        .isPresent();
  }

  @Test
  void holdEndsWithTheTermWithASkippedRowAndUnderMemoryPressure() throws Exception {
    for (int range = 0; range < 3; range++) {
      store.memoryRows().hold(PIPE);
      write(10);
      write(11);
      seal();
    }
    assertThat(
            store
                .memoryRows()
                .next(
                    new MemoryRows.Holder(1, 2),
                    new MemoryRows.Request(1, Long.MAX_VALUE, 0, 8192, sent)))
        .isEmpty();
    store.memoryRows().skip(1, 4, 5);
    assertThat(next(4)).isEmpty();
    assertThat(next(7)).isPresent();
    assertThat(memory.usedBytes()).isZero();
    memory.take(1 << 30);
    assertThat(next(7)).isEmpty();
  }

  @Test
  void rowsEndBeforeALoadedFileAndContinueAfterIt() throws Exception {
    write(10);
    apply(stage("a", null, position(1)));
    write(11);
    assertSlice(0, 1, 10);
    assertThat(next(1)).isEmpty();
    seal();
    assertThat(next(1)).isEmpty();
    assertSlice(2, 4, 11);
  }

  @Test
  void rowsNeverPassADeletion() throws Exception {
    write(10);
    assertSlice(0, 1, 10);
    apply(new LogEntry.DeleteData(pattern("root.x.local.s"), TimeRange.ALL));
    write(11);
    assertThat(next(1)).isEmpty();
  }

  @Test
  void sliceHasOneRouteAndSkipsRowsOfTheReceiver() throws Exception {
    write(10);
    receive(20);
    receive(21);
    write(11);
    assertSlice(0, 1, 10);
    assertSlice(1, 3, 20, 21);
    assertThat(next(1).orElseThrow().route()).isEqualTo(RECEIVED);
    sent = route -> !route.equals(RECEIVED);
    assertSlice(0, 4, 10, 11);
  }

  @Test
  void pointsWithADeadbandWaitForTheEndOfTheirRangeAndAreThinned() throws Exception {
    SeriesProperties deadband =
        new SeriesProperties(null, Map.of(), Map.of(), Map.of("loss", "sdt", "compdev", "1"));
    apply(
        new LogEntry.CreateSeries(
            List.of(Writes.series("root.x.local", "s", TSDataType.INT64).with(deadband)), false));
    List<SeriesSpec> specs = List.of(Writes.spec("s", TSDataType.INT64));
    apply(
        new LogEntry.InsertRows(
            List.of(new LogEntry.Row("root.x.other", false, 5, specs, List.of(1L)))));
    for (long time = 10; time <= 13; time++) {
      apply(
          new LogEntry.InsertRows(
              List.of(new LogEntry.Row("root.x.local", false, time, specs, List.of(1L)))));
    }
    assertSlice(0, 2, 5);
    assertThat(next(2)).isEmpty();
    seal();
    assertSlice(2, 7, 10, 13);
  }

  @Test
  void largeBacklogGoesAsAFileUnlessItWasBegun() throws Exception {
    write(10);
    for (int i = 0; i < 3; i++) {
      apply(Writes.tablet(DEVICE, i * 100_000L, 100_000, 5));
    }
    assertThat(next(0)).isEmpty();
    MemoryRows.Slice slice = next(1).orElseThrow();
    assertThat(slice.end()).isEqualTo(2);
    assertThat(slice.more()).isTrue();
    assertThat(slice.farBehind()).isTrue();
  }
}
