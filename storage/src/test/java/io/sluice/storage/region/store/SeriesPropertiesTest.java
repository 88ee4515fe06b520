package io.sluice.storage.region.store;

import static io.sluice.storage.region.Writes.inMemory;
import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.series;
import static io.sluice.storage.region.Writes.spec;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.ListingMeter;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.TagFilter;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.ApplyResult.Conflicts;
import io.sluice.storage.region.ApplyResult.Refused;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntry.AlterSeries;
import io.sluice.storage.region.entry.LogEntry.CreateSeries;
import io.sluice.storage.region.entry.LogEntry.DeleteData;
import io.sluice.storage.region.entry.LogEntry.DeleteSeries;
import io.sluice.storage.region.entry.LogEntry.InsertRows;
import io.sluice.storage.region.entry.LogEntry.LoadFile;
import io.sluice.storage.region.entry.LogEntry.Row;
import io.sluice.storage.region.entry.PropertyChange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

/** Aliases, tags and attributes of a region's series. */
class SeriesPropertiesTest extends StoreFixture {
  private static final List<PathPattern> ALL = List.of(PathPattern.parse("root.**"));

  private void applied(LogEntry entry) throws IOException {
    assertThat(apply(entry)).isInstanceOf(Applied.class);
  }

  private void refused(LogEntry entry, int code, String text) throws IOException {
    assertThat(apply(entry)).isEqualTo(new Refused(code, text));
  }

  private static SeriesInfo described(String measurement, String alias, Map<String, String> tags) {
    return new SeriesInfo(
        DEVICE,
        false,
        spec(measurement, TSDataType.INT64),
        new SeriesProperties(alias, tags, Map.of("made", "1999"), Map.of()));
  }

  private static LogEntry created(String measurement, String alias, Map<String, String> tags) {
    return new CreateSeries(List.of(described(measurement, alias, tags)), false);
  }

  private static LogEntry alter(String series, PropertyChange change) {
    return new AlterSeries(new SeriesKey(DEVICE, series), change);
  }

  private SeriesProperties properties(String measurement) {
    return store.image().series(new SeriesKey(DEVICE, measurement)).orElseThrow().properties();
  }

  private List<String> found(String pattern) {
    return store.image().series(List.of(PathPattern.parse(pattern))).stream()
        .map(info -> info.spec().measurement())
        .toList();
  }

  private List<String> tagged(String key, String value, boolean contains) throws StatusException {
    return store
        .image()
        .listSeries(ALL, new TagFilter(key, value, contains), ListingMeter.UNLIMITED)
        .stream()
        .map(info -> info.spec().measurement())
        .toList();
  }

  @Test
  void aListingByTagEndsWhenItsMemoryIsRefused() throws Exception {
    applied(created("s1", null, Map.of("k", "v")));
    ListingMeter full =
        (device, series) -> {
          throw new StatusException(StatusCode.EXECUTE_ERROR, "full");
        };
    assertThatThrownBy(() -> store.image().listSeries(ALL, new TagFilter("k", "v", false), full))
        .hasMessage("full");
  }

  @Test
  void anAliasStandsInTheMeasurementsPlace() throws Exception {
    applied(created("s1", "temperature", Map.of()));
    applied(created("s2", null, Map.of()));
    assertThat(found("root.x.d.temperature")).containsExactly("s1");
    assertThat(found("root.*.d.temperature")).containsExactly("s1");
    assertThat(found("root.**.temperature")).containsExactly("s1");
    assertThat(found("root.x.d.temp*")).as("wildcards stand for measurements").isEmpty();
    assertThat(found("root.x.d.*")).containsExactly("s1", "s2");

    applied(row(DEVICE, "temperature", 1, 10));
    try (RegionView view = store.view()) {
      assertThat(inMemory(view, DEVICE, "s1")).isEqualTo(Map.of(1L, 10L));
    }
    assertThat(found("root.**")).as("no series of the alias' name").containsExactly("s1", "s2");

    applied(new DeleteData(List.of(PathPattern.parse("root.x.d.temperature")), TimeRange.ALL));
    assertThat(store.image().hidden().get(new SeriesKey(DEVICE, "s1"))).hasSize(1);
    applied(new DeleteSeries(List.of(PathPattern.parse("root.x.d.temperature"))));
    assertThat(found("root.**")).containsExactly("s2");
    applied(created("temperature", "s1", Map.of()));
  }

  @Test
  void aSeriesPathIsAsThePatternNamesIt() throws Exception {
    SeriesInfo series = described("s1", "temperature", Map.of());
    assertThat(series.pathFor(PathPattern.parse("root.*.d.temperature")))
        .isEqualTo("root.x.d.temperature");
    assertThat(series.pathFor(PathPattern.parse("root.x.d.*"))).isEqualTo("root.x.d.s1");
    assertThat(series.matchedBy(PathPattern.parse("root.x.e.temperature"))).isFalse();
  }

  @Test
  void rowsThatUseBothNamesKeepTheirOrder() throws Exception {
    applied(created("s1", "speed", Map.of()));
    applied(new InsertRows(List.of(one("s1", 1), one("speed", 2), one("s1", 3), one("speed", 4))));
    try (RegionView view = store.view()) {
      assertThat(inMemory(view, DEVICE, "s1")).as("the last one wins").isEqualTo(Map.of(7L, 4L));
    }
    Row both =
        new Row(
            DEVICE,
            false,
            8,
            List.of(spec("s1", TSDataType.INT64), spec("speed", TSDataType.INT64)),
            List.of(1L, 2L));
    refused(
        new InsertRows(List.of(both)),
        StatusCode.SEMANTIC_ERROR,
        "Insertion contains duplicated measurement: s1");
  }

  private static Row one(String measurement, long value) {
    return new Row(DEVICE, false, 7, List.of(spec(measurement, TSDataType.INT64)), List.of(value));
  }

  @Test
  void aTabletMayUseAliases() throws Exception {
    SeriesInfo series =
        new SeriesInfo(
            DEVICE,
            false,
            spec("speed", TSDataType.DOUBLE),
            new SeriesProperties("s1", Map.of(), Map.of(), Map.of()));
    applied(new CreateSeries(List.of(series), false));
    applied(tablet(DEVICE, 0, 3, 2));
    assertThat(found("root.**")).containsExactly("s0", "speed");
  }

  @Test
  void noTwoSeriesOfADeviceShareAName() throws Exception {
    applied(created("s1", "temperature", Map.of()));
    int taken = StatusCode.ALIAS_ALREADY_EXISTS;
    refused(
        created("s2", "temperature", Map.of()),
        taken,
        "Alias [temperature] for Path [root.x.d.s2] already exist");
    refused(
        created("s2", "s1", Map.of()), taken, "Alias [s1] for Path [root.x.d.s2] already exist");
    refused(
        created("temperature", null, Map.of()),
        StatusCode.SERIES_ALREADY_EXISTS,
        "Path [root.x.d.temperature] already exist");
    refused(
        new CreateSeries(
            List.of(described("a", "b", Map.of()), described("c", "b", Map.of())), false),
        taken,
        "Alias [b] for Path [root.x.d.c] already exist");
    refused(
        new CreateSeries(
            List.of(described("a", "b", Map.of()), described("b", null, Map.of())), false),
        StatusCode.SERIES_ALREADY_EXISTS,
        "Path [root.x.d.b] already exist");
    applied(created("s2", null, Map.of()));
    refused(
        alter("s2", new PropertyChange.Upsert("s1", Map.of(), Map.of())),
        taken,
        "Alias [s1] for Path [root.x.d.s2] already exist");
    applied(alter("temperature", new PropertyChange.Upsert("temperature", Map.of(), Map.of())));
    assertThat(found("root.**")).containsExactly("s1", "s2");
  }

  @Test
  void aSeriesMayHaveItsOwnNameAsItsAlias() throws Exception {
    applied(created("s1", "s1", Map.of()));
    assertThat(properties("s1").alias()).isEqualTo("s1");
    applied(created("s2", null, Map.of()));
    applied(alter("s2", new PropertyChange.Upsert("s2", Map.of(), Map.of())));
    assertThat(found("root.x.d.s2")).containsExactly("s2");
    applied(row(DEVICE, "s1", 1, 10));
    try (RegionView view = store.view()) {
      assertThat(inMemory(view, DEVICE, "s1")).isEqualTo(Map.of(1L, 10L));
    }
    refused(
        new CreateSeries(
            List.of(described("a", "a", Map.of()), described("b", "a", Map.of())), false),
        StatusCode.ALIAS_ALREADY_EXISTS,
        "Alias [a] for Path [root.x.d.b] already exist");
    applied(new DeleteSeries(List.of(PathPattern.parse("root.x.d.s1"))));
    assertThat(found("root.**")).containsExactly("s2");
  }

  @Test
  void aFileCannotBringASeriesOfAnAliasName() throws Exception {
    applied(created("s1", "temperature", Map.of()));
    Source source = new Source(new UUID(3, 3), new UUID(4, 4));
    LoadFile load =
        new LoadFile(
            source,
            null,
            new AppliedPosition(1, 2, 3),
            "staged",
            1,
            1,
            List.of(series(DEVICE, "temperature", TSDataType.INT64)),
            TimeRange.ALL);
    assertThat(apply(load))
        .isInstanceOfSatisfying(
            Conflicts.class,
            conflicts ->
                assertThat(conflicts.toString()).contains("is an alias of another series here"));
  }

  @Test
  void tagsAndAttributesAreAltered() throws Exception {
    applied(created("s1", null, Map.of("unit", "f", "site", "north")));
    applied(alter("s1", new PropertyChange.Rename("site", "place")));
    applied(alter("s1", new PropertyChange.SetValues(Map.of("unit", "c", "made", "2001"))));
    applied(alter("s1", new PropertyChange.AddTags(Map.of("line", "3"))));
    applied(alter("s1", new PropertyChange.AddAttributes(Map.of("max", "9"))));
    applied(alter("s1", new PropertyChange.Drop(List.of("place", "nosuch"))));
    applied(
        alter("s1", new PropertyChange.Upsert("speed", Map.of("line", "4"), Map.of("min", "1"))));
    assertThat(properties("s1"))
        .isEqualTo(
            new SeriesProperties(
                "speed",
                Map.of("unit", "c", "line", "4"),
                Map.of("made", "2001", "max", "9", "min", "1"),
                Map.of()));
  }

  @Test
  void whatCannotBeAlteredStaysAsItWas() throws Exception {
    applied(created("s1", null, Map.of("unit", "f")));
    SeriesProperties before = properties("s1");
    String series = "TimeSeries [root.x.d.s1] ";
    int code = StatusCode.METADATA_ERROR;
    refused(
        alter("s1", new PropertyChange.Rename("x", "y")),
        code,
        series + "does not have tag/attribute [x].");
    refused(
        alter("s1", new PropertyChange.Rename("unit", "made")),
        code,
        series + "already has a tag/attribute named [made].");
    refused(
        alter("s1", new PropertyChange.SetValues(Map.of("x", "y"))),
        code,
        series + "does not have tag/attribute [x].");
    refused(
        alter("s1", new PropertyChange.AddTags(Map.of("unit", "c"))),
        code,
        series + "already has the tag [unit].");
    refused(
        alter("s1", new PropertyChange.AddAttributes(Map.of("unit", "c"))),
        code,
        "Tag and attribute shouldn't have the same property key [unit]");
    refused(
        alter("s1", new PropertyChange.AddTags(Map.of("long", "x".repeat(1 << 16)))),
        code,
        "Tags and attributes of root.x.d.s1 have more than 65536 characters");
    refused(
        alter("s9", new PropertyChange.Drop(List.of("unit"))),
        StatusCode.PATH_NOT_EXIST,
        "Path [root.x.d.s9] does not exist");
    assertThat(properties("s1")).isEqualTo(before);
  }

  @Test
  void seriesAreFoundByTheirTags() throws Exception {
    applied(created("s1", null, Map.of("unit", "f")));
    applied(created("s2", null, Map.of("unit", "f", "units", "c")));
    applied(created("s3", null, Map.of("unit", "fahrenheit")));
    assertThat(tagged("unit", "f", false)).containsExactly("s1", "s2");
    assertThat(tagged("unit", "f", true)).containsExactly("s1", "s2", "s3");
    assertThat(tagged("unit", "", true)).containsExactly("s1", "s2", "s3");
    assertThat(tagged("made", "1999", false)).as("an attribute is no tag").isEmpty();
    applied(alter("s1", new PropertyChange.SetValues(Map.of("unit", "c"))));
    applied(new DeleteSeries(List.of(PathPattern.parse("root.x.d.s2"))));
    applied(created("s2", null, Map.of()));
    assertThat(tagged("unit", "f", false)).as("the new s2 has no tags").isEmpty();
    assertThat(tagged("unit", "c", false)).containsExactly("s1");
  }

  @Test
  void theyAreThereAfterARestart() throws Exception {
    applied(created("s1", "speed", Map.of("unit", "f")));
    applied(created("s2", "power", Map.of("unit", "f")));
    applied(new DeleteSeries(List.of(PathPattern.parse("root.x.d.s2"))));
    seal();
    SeriesProperties before = properties("s1");
    reopen();
    assertThat(properties("s1")).isEqualTo(before);
    assertThat(tagged("unit", "f", false)).containsExactly("s1");
    assertThat(found("root.x.d.speed")).containsExactly("s1");
  }
}
