package io.sluice.storage.region.store;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.series;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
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

  @Test
  void restoredPropertiesReplaceNothingAndStayTheirSenders() throws Exception {
    apply(LogEntry.LoadProperties.restored(SOURCE, List.of(tagged("s1", Map.of("unit", "bar")))));
    apply(
        new LogEntry.AlterSeries(
            new SeriesKey(DEVICE, "s1"), new PropertyChange.AddTags(Map.of("owner", "new"))));

    apply(
        LogEntry.LoadProperties.restored(
            Source.LOAD, List.of(tagged("s1", Map.of("owner", "old", "hall", "2")))));
    assertThat(tags("s1")).isEqualTo(Map.of("unit", "bar", "owner", "new", "hall", "2"));
    assertThat(store.image().receivedProperties().positions()).isEmpty();

    apply(
        new LogEntry.LoadProperties(
            SOURCE,
            PropertyPosition.NONE,
            new PropertyPosition(1, 2, 3, 4),
            List.of(tagged("s1", Map.of("unit", "psi")))));
    apply(LogEntry.LoadProperties.restored(SOURCE, List.of(tagged("s1", Map.of("unit", "bar")))));
    assertThat(tags("s1")).containsEntry("unit", "psi");
  }

  @Test
  void aRestoreCreatesSeriesWithoutPropertiesAndCountsThem() throws Exception {
    var bare = new PropertyUpdate(series(DEVICE, "s1", TSDataType.INT64), List.of());
    LogEntry entry = LogEntry.LoadProperties.restored(Source.LOAD, List.of(bare));
    assertThat(SchemaGrowth.of(store.image(), entry).series()).isEqualTo(1);

    apply(entry);

    assertThat(tags("s1")).isEmpty();
  }

  private static PropertyUpdate tagged(String name, Map<String, String> tags) {
    return new PropertyUpdate(
        series(DEVICE, name, TSDataType.INT64),
        List.of(new PropertyLayer(Route.HERE, SeriesProperties.NONE.with(tags, Map.of()))));
  }

  private Map<String, String> tags(String name) {
    return store.image().series(new SeriesKey(DEVICE, name)).orElseThrow().properties().tags();
  }
}
