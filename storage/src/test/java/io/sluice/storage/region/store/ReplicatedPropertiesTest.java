package io.sluice.storage.region.store;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.series;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.Route;
import io.sluice.storage.point.PropertyLayer;
import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import io.sluice.storage.region.entry.PropertyChange;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.SchemaGrowth;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.manifest.ManifestIdentity;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

/** The property journal and received properties in the log and the manifest. */
class ReplicatedPropertiesTest extends StoreFixture {
  private static final LogEntry START = new LogEntry.StartPropertyJournal();

  private static final LogEntry LOAD =
      new LogEntry.LoadProperties(
          SOURCE,
          PropertyPosition.NONE,
          new PropertyPosition(1, 2, 3, 4),
          List.of(update("s1"), update("s2")));

  private static PropertyUpdate update(String name) {
    var properties = new SeriesProperties("alias", Map.of("k", name), Map.of("a", "b"), Map.of());
    return new PropertyUpdate(
        series(DEVICE, name, TSDataType.INT64),
        List.of(new PropertyLayer(Route.of(new UUID(9, 9)), properties)));
  }

  @Test
  void entriesAreReadBack() throws Exception {
    for (LogEntry entry : List.of(START, LOAD)) {
      assertThat(LogEntryBytes.decode(ByteBuffer.wrap(LogEntryBytes.encode(entry))))
          .isEqualTo(entry);
    }
  }

  @Test
  void theStateSurvivesARestartAndANewManifestBase() throws Exception {
    apply(START);
    apply(LOAD);
    apply(
        new LogEntry.AlterSeries(
            new SeriesKey(DEVICE, "s1"), new PropertyChange.AddTags(Map.of("own", "1"))));
    seal();
    RegionImage before = store.image();
    assertThat(before.propertyJournal().revisions()).containsOnlyKeys(2L, 3L);
    assertThat(before.receivedProperties().state(SOURCE).warning()).contains("root.x.d.s2");

    reopen();
    assertSameProperties(before);

    Path base = Files.createDirectory(temp.resolve("base"));
    Manifest.adopt(
        folder,
        Manifest.writeBase(base, new ManifestIdentity(CLUSTER, REGION, "root.x"), before)
            .getParent());
    reopen();
    assertSameProperties(before);
  }

  private void assertSameProperties(RegionImage expected) {
    assertThat(store.image().schema()).isEqualTo(expected.schema());
    assertThat(store.image().propertyJournal()).isEqualTo(expected.propertyJournal());
    assertThat(store.image().receivedProperties()).isEqualTo(expected.receivedProperties());
  }

  @Test
  void aSeriesThatAnInsertCreatesAgainIsRevisedAndStartsWithoutProperties() throws Exception {
    apply(START);
    apply(LOAD);
    apply(new LogEntry.DeleteSeries(pattern(DEVICE + ".*")));
    apply(row(DEVICE, "s1", 1, 1));
    assertThat(store.image().propertyJournal().last().logIndex()).isEqualTo(index);
    assertThat(store.image().receivedProperties().series()).isEmpty();
    assertThat(store.image().receivedProperties().heapBytes()).isZero();
  }

  @Test
  void theJournalCountsTowardTheSchemaLimitBeforeItStarts() throws Exception {
    apply(LOAD);
    long before = store.image().schemaHeapBytes();
    long predicted = SchemaGrowth.of(store.image(), START).heapBytes();
    apply(START);
    assertThat(predicted).isEqualTo(store.image().schemaHeapBytes() - before).isPositive();
  }

  @Test
  void receivedPropertiesCountTowardTheSchemaLimit() throws Exception {
    long predicted = SchemaGrowth.of(store.image(), LOAD).heapBytes();
    apply(LOAD);
    assertThat(predicted).isEqualTo(store.image().schemaHeapBytes()).isGreaterThan(2_000);
  }
}
