package io.sluice.storage.region.store;

import static io.sluice.storage.region.Writes.series;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.PropertyChange;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.SchemaGrowth;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

/** Tests how the schemas of regions are counted against the heap. */
class SchemaMemoryTest extends StoreFixture {
  private static final long MEGABYTE = 1 << 20;

  private long usedBytes() {
    return memory.schema().usedBytes();
  }

  private static SchemaGrowth growthOfDevice(int series) {
    return SchemaGrowth.of(RegionImage.EMPTY, tablet("root.x.d12345", 0, 1, series));
  }

  private void createDevices(int devices, int series) throws IOException {
    for (int device = 0; device < devices; device++) {
      String path = "root.x.d" + device;
      List<SeriesInfo> all =
          IntStream.range(0, series)
              .mapToObj(i -> series(path, "s" + i, TSDataType.INT64))
              .toList();
      apply(new LogEntry.CreateSeries(all, false));
    }
  }

  @Test
  void everyKindOfEntryGrowsTheSchemaAsPredicted() throws IOException {
    SeriesInfo described =
        series("root.x.a", "s", TSDataType.INT64).with(SeriesProperties.NONE.withAlias("speed"));
    List<LogEntry> entries =
        List.of(
            tablet("root.x.t", 0, 1, 3),
            tablet("root.x.t", 1, 1, 5),
            Writes.row("root.x.r", "s", 1, 1),
            new LogEntry.CreateSeries(List.of(described), false),
            new LogEntry.AlterSeries(described.key(), new PropertyChange.AddTags(Map.of("k", "v"))),
            stage("file", null, position(1)));

    for (LogEntry entry : entries) {
      long before = usedBytes();
      long predicted = SchemaGrowth.of(store.image(), entry).heapBytes();
      apply(entry);
      assertThat(usedBytes() - before).as("%s", entry).isPositive().isEqualTo(predicted);
      assertThat(SchemaGrowth.of(store.image(), entry).heapBytes()).as("repeated").isZero();
    }
    assertThat(SchemaGrowth.of(store.image(), Writes.row("root.x.a", "speed", 1, 1)).heapBytes())
        .as("a write to an alias")
        .isZero();
  }

  @Test
  void aLargeSchemaCountsTheSameAfterARestartAndNothingWhenClosed() throws IOException {
    createDevices(200, 200);
    apply(new LogEntry.DeleteSeries(pattern("root.x.d1*.*")));
    seal();
    long running = usedBytes();

    reopen();

    assertThat(usedBytes()).isEqualTo(running);
    assertThat(store.image().series(pattern("root.**"))).hasSize((200 - 111) * 200);
    assertThat(store.image().hidden().get(new SeriesKey("root.x.d199", "s199"))).hasSize(1);
    store.close();
    assertThat(usedBytes()).isZero();
    store = open();
  }

  @Test
  void deletingSeriesFreesMostOfTheirMemory() throws IOException {
    createDevices(50, 200);
    long before = usedBytes();

    apply(new LogEntry.DeleteSeries(pattern("root.**")));

    assertThat(usedBytes()).isPositive().isLessThan(before / 10);
  }

  @Test
  void theDefaultHeapHoldsTheDocumentedNumberOfSeries() {
    // The serial collector reports 495 MB for -Xmx512m.
    long limitBytes = new SchemaMemory(495 * MEGABYTE).limitBytes();

    assertThat(limitBytes / growthOfDevice(200).heapBytes() * 200)
        .isBetween(1_900_000L, 2_000_000L);
    assertThat(limitBytes / growthOfDevice(10).heapBytes() * 10).isGreaterThan(1_200_000);
  }

  @Test
  void entriesInFlightCannotExceedTheLimitTogether() throws StatusException {
    SchemaGrowth growth = growthOfDevice(10);
    SchemaMemory schema = new SchemaMemory(495 * MEGABYTE);
    schema.setLimit(growth.heapBytes());

    schema.reserve(growth, 0);
    assertThatThrownBy(() -> schema.reserve(growth, 0)).hasMessageContaining("memory");

    schema.release(growth);
    schema.reserve(growth, 0);
  }

  @Test
  void oneDeviceCannotTakeTheWholeLimit() {
    SchemaMemory schema = new SchemaMemory(3 * MEGABYTE);

    assertThatThrownBy(() -> schema.reserve(growthOfDevice(2_000), 0))
        .hasMessageContaining("one device may have at most 1310");
  }

  @Test
  void aGrowingSchemaLeavesLessMemoryForMemtables() {
    SchemaMemory schema = new SchemaMemory(600 * MEGABYTE);
    MemoryBudget memtables = new MemoryBudget(256 * MEGABYTE, schema);
    memtables.take(100 * MEGABYTE);
    assertThat(memtables.full()).isFalse();

    schema.add(200 * MEGABYTE);

    assertThat(memtables.full()).isTrue();
  }
}
