package io.sluice.storage.region.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.FormatPage;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Coverage;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.LostTimes;
import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.SourceHistory;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.TimeLimits;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SamplingUpdate;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.DeletionEffect;
import io.sluice.storage.region.Delivery;
import io.sluice.storage.region.DroppedPipe;
import io.sluice.storage.region.Fingerprints;
import io.sluice.storage.region.FreeablePoints;
import io.sluice.storage.region.FreedRange;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.PassedRange;
import io.sluice.storage.region.Removals;
import io.sluice.storage.region.RemovedOutages;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.SelectionStep;
import io.sluice.storage.region.SourceHorizon;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.UnsentDrop;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.defer.Deferral;
import io.sluice.storage.region.defer.PriorityClass;
import io.sluice.storage.region.entry.LogEntry.AlterSeries;
import io.sluice.storage.region.entry.LogEntry.Compact;
import io.sluice.storage.region.entry.LogEntry.CreateSeries;
import io.sluice.storage.region.entry.LogEntry.DeleteData;
import io.sluice.storage.region.entry.LogEntry.DeleteSeries;
import io.sluice.storage.region.entry.LogEntry.Expire;
import io.sluice.storage.region.entry.LogEntry.ForgetPipe;
import io.sluice.storage.region.entry.LogEntry.ForgetSource;
import io.sluice.storage.region.entry.LogEntry.InsertRows;
import io.sluice.storage.region.entry.LogEntry.InsertTablet;
import io.sluice.storage.region.entry.LogEntry.LoadDeletion;
import io.sluice.storage.region.entry.LogEntry.LoadFile;
import io.sluice.storage.region.entry.LogEntry.NewLeader;
import io.sluice.storage.region.entry.LogEntry.QuarantineSeries;
import io.sluice.storage.region.entry.LogEntry.Rejoin;
import io.sluice.storage.region.entry.LogEntry.Row;
import io.sluice.storage.region.entry.LogEntry.Seal;
import io.sluice.storage.region.entry.LogEntry.TabletLayout;
import io.sluice.storage.region.entry.LogEntry.WriteCheckpoint;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Test;

class LogEntryBytesTest {
  private static final Source SOURCE = new Source(new UUID(1, 2), new UUID(3, 4));
  private static final AppliedPosition RECORD = new AppliedPosition(7, 8, 9);

  private static SeriesSpec spec(String name, TSDataType type) {
    return new SeriesSpec(name, type, TSEncoding.GORILLA, CompressionType.SNAPPY);
  }

  /** The entries of the golden file. */
  private static Map<String, LogEntry> samples() {
    Map<String, LogEntry> all = new LinkedHashMap<>();
    all.put(
        "InsertTablet",
        new InsertTablet(
            "root.v.d0",
            true,
            List.of(spec("s0", TSDataType.INT32), spec("s1", TSDataType.TEXT)),
            2,
            new TabletLayout(
                true,
                List.of(TSEncoding.TS_2DIFF, TSEncoding.PLAIN, TSEncoding.PLAIN),
                CompressionType.LZ4),
            ByteBuffer.wrap(new byte[] {1, 2, 3}),
            ByteBuffer.wrap(new byte[] {4, 5})));
    all.put(
        "InsertRows",
        new InsertRows(
            List.of(
                new Row(
                    "root.v.d1",
                    false,
                    -5,
                    List.of(
                        spec("b", TSDataType.BOOLEAN),
                        spec("i", TSDataType.INT32),
                        spec("d", TSDataType.DATE),
                        spec("l", TSDataType.INT64),
                        spec("t", TSDataType.TIMESTAMP),
                        spec("f", TSDataType.FLOAT),
                        spec("g", TSDataType.DOUBLE),
                        spec("s", TSDataType.STRING)),
                    List.of(
                        true,
                        42,
                        20_260_131,
                        -1L,
                        1_600_000_000_000L,
                        1.5f,
                        -2.25,
                        new Binary("ä", StandardCharsets.UTF_8))))));
    all.put(
        "CreateSeries",
        new CreateSeries(
            List.of(
                new SeriesInfo("root.v.d0", false, spec("a", TSDataType.FLOAT)),
                new SeriesInfo("root.v.d0", false, spec("b", TSDataType.BLOB)),
                new SeriesInfo("root.v.d1", true, spec("a", TSDataType.FLOAT))),
            true));
    all.put("DeleteSeries", new DeleteSeries(List.of(PathPattern.parse("root.v.**"))));
    all.put(
        "DeleteData",
        new DeleteData(
            List.of(PathPattern.parse("root.v.d0.`a.b`")), new TimeRange(Long.MIN_VALUE, 10)));
    all.put("Seal", new Seal());
    all.put("NewLeader", new NewLeader(0x1122334455667788L));
    all.put(
        "LoadFile",
        new LoadFile(
            SOURCE,
            null,
            RECORD,
            "piece-1.tsfile",
            1234,
            0xCAFEBABE,
            List.of(new SeriesInfo("root.v.d0", false, spec("a", TSDataType.FLOAT))),
            new TimeRange(1, 2)));
    all.put("WriteLedger", new WriteCheckpoint(checkpoint(), 77));
    all.put("ForgetSource", new ForgetSource(SOURCE, 3));
    all.put(
        "LoadDeletion",
        new LoadDeletion(
            SOURCE,
            null,
            RECORD,
            new Deletion(
                new TimeRange(1, 9),
                true,
                List.of(new Deletion.Device("root.v.d0", List.of("a", "b"))))));
    all.put(
        "HoldBack",
        new QuarantineSeries(3, 70, 1_000, List.of(new SeriesConflict("root.v.d0", "a", "INT32"))));
    all.put("Rejoin", new Rejoin(3));
    all.put("DiscardDeleted", new LogEntry.DiscardDeleted(3));
    all.put(
        "LateDeletion",
        new LoadDeletion(
            SOURCE,
            Route.HERE,
            null,
            RECORD,
            new Deletion(
                new TimeRange(1, 9),
                false,
                List.of(new Deletion.Device("root.v.d0", List.of("a")))),
            /* late= */ true));
    all.put("RestoredLeader", new LogEntry.NewLeader(7, 9, /* restored= */ true));
    all.put(
        "SendAgain",
        new LogEntry.SendAgain(3, List.of(new Resend.Part("root.v.d0", new TimeRange(-1, 7)))));
    all.put("ForgetPipe", new ForgetPipe(3));
    all.put("Compact", new Compact(5, 0x1122334455667788L, true));
    all.put("Expire", new Expire(0x1122334455667788L, 5));
    all.put("DropDatabase", new LogEntry.DropDatabase());
    all.put(
        "DropUnsent",
        new LogEntry.DropUnsent(
            new UnsentDrop(List.of(3L), 4, 5, 1_000, 6, 7, new TimeRange(-1, 8))));
    all.put(
        "CreateDescribedSeries",
        new CreateSeries(
            List.of(
                new SeriesInfo("root.v.d0", false, spec("a", TSDataType.FLOAT)),
                new SeriesInfo(
                    "root.v.d0",
                    false,
                    spec("b", TSDataType.INT32),
                    new SeriesProperties(
                        "speed",
                        Map.of("unit", "m/s", "line", "3"),
                        Map.of("max", "9"),
                        Map.of("compdev", "0.1")))),
            false));
    alterations()
        .forEach(
            change ->
                all.put(
                    "AlterSeries" + change.getClass().getSimpleName(),
                    new AlterSeries(new SeriesKey("root.v.d0", "a"), change)));
    return all;
  }

  private static List<PropertyChange> alterations() {
    return List.of(
        new PropertyChange.Rename("unit", "u"),
        new PropertyChange.SetValues(Map.of("u", "km/h", "max", "8")),
        new PropertyChange.Drop(List.of("u", "max")),
        new PropertyChange.AddTags(Map.of("line", "4")),
        new PropertyChange.AddAttributes(Map.of("min", "1")),
        new PropertyChange.Upsert(null, Map.of("line", "5"), Map.of("min", "2")));
  }

  private static SourceCheckpoint checkpoint() {
    return new SourceCheckpoint(
        SOURCE,
        5,
        7,
        9,
        0,
        new EpochHistory(List.of(new EpochHistory.Span(1, 8))),
        List.of(new UUID(5, 6)),
        Map.of(new UUID(5, 6), RECORD),
        new SourceCheckpoint.PipeFacts("p", 1_000, "127.0.0.1", "root.v", true));
  }

  private static List<String> golden() throws Exception {
    try (BufferedReader reader =
        new BufferedReader(
            new InputStreamReader(
                LogEntryBytesTest.class.getResourceAsStream("/golden/log-entry-v1.txt"),
                StandardCharsets.UTF_8))) {
      return reader.lines().toList();
    }
  }

  /** Logs written by earlier builds must remain readable, so these bytes never change. */
  @Test
  void theBytesAreTheGoldenOnes() throws Exception {
    List<String> lines = new ArrayList<>();
    samples()
        .forEach(
            (name, entry) ->
                lines.add(name + " " + HexFormat.of().formatHex(LogEntryBytes.encode(entry))));
    assertThat(lines).isEqualTo(golden());
  }

  @Test
  void everyKindIsReadBackAsItWasWritten() throws Exception {
    for (LogEntry entry : samples().values()) {
      ByteBuffer bytes = ByteBuffer.wrap(LogEntryBytes.encode(entry));
      assertThat(LogEntryBytes.decode(bytes)).isEqualTo(entry);
      assertThat(LogEntryBytes.decode(bytes.asReadOnlyBuffer())).isEqualTo(entry);
    }
  }

  @Test
  void theEntriesOfWaitingSeriesHaveTheDocumentedFields() throws Exception {
    List<SeriesKey> keys = List.of(new SeriesKey("d", "s"));
    Map<LogEntry, String> bodies =
        Map.of(
            new LogEntry.AwaitRoom(3, 4, 5, keys),
            "000000000000000300000000000000040000000000000005" + "0000000100000001640000000173",
            new LogEntry.AdmitSeries(3, keys),
            "0000000000000003" + "0000000100000001640000000173");
    for (var sample : bodies.entrySet()) {
      byte[] bytes = LogEntryBytes.encode(sample.getKey());
      assertThat(HexFormat.of().formatHex(bytes, LogEntryBytes.HEADER_BYTES, bytes.length))
          .isEqualTo(sample.getValue());
      assertThat(LogEntryBytes.decode(ByteBuffer.wrap(bytes))).isEqualTo(sample.getKey());
    }
  }

  @Test
  void expireDevicesHasTheDocumentedFields() throws Exception {
    LogEntry entry = new LogEntry.ExpireDevices(7, 5, new TreeSet<>(List.of("root.d")));
    byte[] bytes = LogEntryBytes.encode(entry);
    assertThat(HexFormat.of().formatHex(bytes))
        .contains("0000000000000007" + "0000000000000005" + "00000001" + "00000002");
    assertThat(LogEntryBytes.decode(ByteBuffer.wrap(bytes))).isEqualTo(entry);
  }

  @Test
  void expirePointsHasTheDocumentedFields() throws Exception {
    LogEntry entry = new LogEntry.ExpirePoints(3, 5, 7);
    byte[] bytes = LogEntryBytes.encode(entry);
    assertThat(HexFormat.of().formatHex(bytes))
        .contains("0000000000000003" + "0000000000000005" + "0000000000000007");
    assertThat(LogEntryBytes.decode(ByteBuffer.wrap(bytes))).isEqualTo(entry);
  }

  @Test
  void aTabletIsDecodedWithoutCopying() throws Exception {
    byte[] bytes = LogEntryBytes.encode(Writes.tablet("root.x.d", 0, 10, 2));
    InsertTablet tablet = (InsertTablet) LogEntryBytes.decode(ByteBuffer.wrap(bytes));
    assertThat(tablet.values().array()).isSameAs(bytes);
  }

  @Test
  void anyFlippedBitIsFound() {
    for (LogEntry entry : samples().values()) {
      byte[] bytes = LogEntryBytes.encode(entry);
      for (int bit = 0; bit < bytes.length * 8; bit++) {
        bytes[bit / 8] ^= (byte) (1 << (bit % 8));
        assertThatThrownBy(() -> LogEntryBytes.decode(ByteBuffer.wrap(bytes)))
            .as("bit %s of %s", bit, entry)
            .isInstanceOf(CorruptLogEntryException.class);
        bytes[bit / 8] ^= (byte) (1 << (bit % 8));
      }
    }
  }

  @Test
  void anyShortenedOrLengthenedEntryIsRefused() {
    for (LogEntry entry : samples().values()) {
      byte[] bytes = LogEntryBytes.encode(entry);
      for (int length = 0; length < bytes.length; length++) {
        ByteBuffer cut = ByteBuffer.wrap(bytes, 0, length);
        assertThatThrownBy(() -> LogEntryBytes.decode(cut))
            .isInstanceOf(CorruptLogEntryException.class);
      }
      ByteBuffer longer = ByteBuffer.allocate(bytes.length + 1).put(bytes).rewind();
      assertThatThrownBy(() -> LogEntryBytes.decode(longer))
          .isInstanceOf(CorruptLogEntryException.class);
    }
  }

  @Test
  void anotherVersionIsNamed() {
    byte[] bytes = LogEntryBytes.encode(new Seal());
    bytes[2] = 2;
    assertThatThrownBy(() -> LogEntryBytes.decode(ByteBuffer.wrap(bytes)))
        .hasMessageContaining("version 2");
  }

  @Test
  void aListOfManySeriesIsSmall() throws Exception {
    List<SeriesInfo> series = new ArrayList<>();
    for (int device = 0; device < 1_000; device++) {
      for (int i = 0; i < 100; i++) {
        series.add(
            new SeriesInfo("root.factory.line.d" + device, false, spec("s" + i, TSDataType.FLOAT)));
      }
    }
    LogEntry entry = new CreateSeries(series, true);
    byte[] bytes = LogEntryBytes.encode(entry);
    assertThat(bytes.length).isLessThan(200_000);
    assertThat(LogEntryBytes.decode(ByteBuffer.wrap(bytes))).isEqualTo(entry);
  }

  @Test
  void rowsOfAPlantTakeLessThanTheirTimesAndValues() throws Exception {
    List<SeriesSpec> columns = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (long i = 0; i < 10; i++) {
      columns.add(spec("s" + i, TSDataType.INT64));
      values.add(1_000 * i);
    }
    List<Row> rows = new ArrayList<>();
    for (int device = 0; device < 10; device++) {
      rows.add(new Row("root.plant.d" + device, false, 1, columns, values));
    }
    byte[] bytes = LogEntryBytes.encode(new InsertRows(rows), /* alone= */ true);
    assertThat(bytes.length).isLessThan(10 * 11 * Long.BYTES);
    assertThat(LogEntryBytes.decode(ByteBuffer.wrap(bytes))).isEqualTo(new InsertRows(rows));
  }

  @Test
  void removeDeletedHasTheDocumentedFields() throws Exception {
    LogEntry entry = new LogEntry.RemoveDeleted(5);
    byte[] bytes = LogEntryBytes.encode(entry);
    assertThat(HexFormat.of().formatHex(bytes)).startsWith("53450159").endsWith("0000000000000005");
    assertThat(LogEntryBytes.decode(ByteBuffer.wrap(bytes))).isEqualTo(entry);
  }

  @Test
  void aLateDeletionOfVersion040IsReadAsAnOrdinaryOne() throws Exception {
    String hex =
        "534501130000009ce243717800000000000000010000000000000002000000000000000300000000"
            + "00000004000100000000000000070000000000000008000000000000000900000000000000010000"
            + "000000000009000000000100000009726f6f742e762e64300000000100000001610000000009726f"
            + "6f742e762e6430000000016100000002000000000000000200000000000000020000000000000004"
            + "0000000000000008";
    var deletion =
        new Deletion(
            new TimeRange(1, 9), false, List.of(new Deletion.Device("root.v.d0", List.of("a"))));
    assertThat(LogEntryBytes.decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex))))
        .isEqualTo(new LoadDeletion(SOURCE, null, RECORD, deletion));
  }

  @Test
  void aReceivedChangesetBringsItsCoveragesToTheLeader() throws Exception {
    var coverage =
        new Coverage(
            PathPrefix.parse("root.e"),
            "root.e.v",
            PipeSelection.from(5),
            List.of("root.v.d0.a"),
            3);
    var entry =
        new LogEntry.Received(
            new Overlap(9, 2, List.of(coverage)),
            true,
            new LoadDeletion(SOURCE, null, RECORD, Deletion.NONE));
    assertThat(LogEntryBytes.decode(ByteBuffer.wrap(LogEntryBytes.encode(entry)))).isEqualTo(entry);
  }

  @Test
  void theEffectOfADeletionPrecedesItsKind() throws Exception {
    var entry =
        new LogEntry.DeleteSeries(
            List.of(), DeletionEffect.Kind.RESET.over(new TimeRange(1, 2)).at(7));
    byte[] bytes = LogEntryBytes.encode(entry);
    assertThat(HexFormat.of().formatHex(bytes))
        .startsWith("5345015d")
        .endsWith(
            "03"
                + "0000000000000001"
                + "0000000000000002"
                + "0000000000000007"
                + "04"
                + "00000000");
    assertThat(LogEntryBytes.decode(ByteBuffer.wrap(bytes))).isEqualTo(entry);
  }

  @Test
  void removedOutagesFollowTheOtherRemovals() throws Exception {
    LogEntry entry =
        new LogEntry.RecordRemovals(
            Removals.NONE.withOutages(
                Map.of(
                    new SeriesKey("d", "@"), new RemovedOutages(TimeSet.of(new TimeRange(1, 2))))));
    byte[] bytes = LogEntryBytes.encode(entry);
    assertThat(HexFormat.of().formatHex(bytes))
        .startsWith("5345016f")
        .endsWith("7fffffffffffffff000000010000000164000000014000000001%016x%016x".formatted(1, 2));
    assertThat(LogEntryBytes.decode(ByteBuffer.wrap(bytes))).isEqualTo(entry);
  }

  @Test
  void recordRemovalsHasTheDocumentedFields() throws Exception {
    LogEntry entry =
        new LogEntry.RecordRemovals(
            new Removals(
                List.of(new FreedRange(1, 2, new TimeRange(3, 4), List.of(5L), true)),
                List.of(new Loss(Loss.Cause.FREED, 6, 7, 8, new TimeRange(9, 10), 11)),
                new Fingerprints(LongStream.of(12)),
                List.of(new PassedRange(13, 14, 15)),
                List.of(new DroppedPipe(16, 17, 18, 19)),
                20));
    byte[] bytes = LogEntryBytes.encode(entry);
    assertThat(HexFormat.of().formatHex(bytes))
        .startsWith("5345015e")
        .endsWith(
            "00000001%016x%016x%016x%016x00000001%016x01".formatted(1, 2, 3, 4, 5)
                + "00000001000000054652454544%016x%016x%016x%016x%016x%016x"
                    .formatted(6, 7, 8, 9, 10, 11)
                + "00000001%016x".formatted(12)
                + "00000001%016x%016x%016x".formatted(13, 14, 15)
                + "00000001%016x%016x%016x%016x%016x".formatted(16, 17, 18, 19, 20));
    assertThat(LogEntryBytes.decode(ByteBuffer.wrap(bytes))).isEqualTo(entry);
  }

  private static List<LogEntry> furtherSamples() {
    SeriesInfo series = Writes.series("root.v.d0", "a", TSDataType.INT64);
    var times = new TimeRange(5, 6);
    var stored =
        new StoredSeries(
            "root.v.d0", "a", false, TSDataType.INT64, TSEncoding.PLAIN, CompressionType.LZ4);
    var rows =
        new LogEntry.LoadRows(
            SOURCE,
            Route.HERE,
            null,
            RECORD,
            List.of(new SeriesPoints(stored, new long[] {1}, new long[] {2}, 1)));
    var samplings =
        List.of(
            new SamplingUpdate(
                "root.v.d0",
                List.of("a", "b"),
                Sampling.sampled(Duration.ofSeconds(10), Sampling.SetBy.RULE),
                Route.of(SOURCE.clusterId())));
    return List.of(
        rows,
        new LogEntry.Received(new Overlap(9, 2, List.of()), true, rows),
        new LogEntry.SetDataType(new TypeChange("root.v.d0", series.spec(), Route.HERE)),
        new LogEntry.StartPropertyJournal(),
        new LogEntry.SetSampling(samplings, true),
        new LogEntry.ResendSampling(),
        new LogEntry.LoadProperties(
            SOURCE, PropertyPosition.NONE, new PropertyPosition(1, 5, 6, 4), List.of(), samplings),
        new LogEntry.LoadProperties(
            SOURCE,
            new PropertyPosition(1, 2, 3, 4),
            new PropertyPosition(1, 5, 6, 4),
            List.of(new PropertyUpdate(series, List.of()))),
        new LogEntry.Restricted(
            List.of(PathPattern.parse("root.v.**")), samples().get("InsertRows")),
        new LogEntry.TrackSource(SOURCE, 1, times),
        new LogEntry.SettleSource(SOURCE, 7),
        new LogEntry.ReportHorizon(
            SOURCE.clusterId(),
            "root.v",
            2,
            Map.of(
                1,
                new SourceHorizon.Slot(
                    5,
                    new TimeLimits(6, new TreeMap<>(Map.of("root.v.d0", 4L))),
                    List.of(PathPattern.parse("root.v.**")))),
            LostTimes.below("root.v", TimeSet.of(times))),
        new LogEntry.RecoverTimes(
            List.of(new SeriesKey("root.v.d0", "s")), TimeSet.of(times), TimePrecision.MICROSECOND),
        new LogEntry.WriteSourceHistory(SOURCE, SourceHistory.NONE.withIndexes(2, 1), 3),
        new LogEntry.SetBaseline(1, new Baseline(4, 2, 3, 5, true)),
        new LogEntry.SetDelivery(1, new Delivery(SOURCE.clusterId(), 2)),
        new LogEntry.AddSelectionStep(1, 5, new SelectionStep(4, 2, 3, times)),
        new LogEntry.ChangeDeferrals(
            1, new Deferral.Defer(2, 3, 2, List.of(PriorityClass.ALL), true)),
        new LogEntry.AwaitRoom(1, 2, 3, List.of(new SeriesKey("root.v.d0", "s"))),
        new LogEntry.AdmitSeries(1, List.of(new SeriesKey("root.v.d0", "s"))),
        new LogEntry.RemoveDeleted(1),
        new LogEntry.ExpirePoints(1, 2, 3),
        new LogEntry.ExpireDevices(1, 2, new TreeSet<>(List.of("root.v.d0"))),
        new LogEntry.FreePoints(
            1,
            2,
            new FreeablePoints(PipeSelection.from(3), Set.of(new SeriesKey("root.v.d0", "s")))),
        new LogEntry.RecordRemovals(Removals.ofFetchFrom(1)));
  }

  @Test
  void eachTypeHasACodecAndALevel() throws Exception {
    List<LogEntry> all = new ArrayList<>(samples().values());
    all.addAll(furtherSamples());
    FormatPage.assertEachTypeHasASample(LogEntry.class, all);
    FormatPage page = FormatPage.read("log-entry.md");
    for (LogEntry entry : all) {
      byte[] bytes = LogEntryBytes.encode(entry);
      assertThat(page.kind(bytes[3]).name()).isEqualTo(entry.getClass().getSimpleName());
      assertThat(LogEntryBytes.decode(ByteBuffer.wrap(bytes)))
          .hasSameClassAs(entry)
          .usingRecursiveComparison()
          .isEqualTo(entry);
    }
    page.assertNoOtherKindIsRead(
        kind -> EntryBodyReader.read(kind, ByteBuffer.allocate(64)), "of unknown kind");
    page.assertVersions(6, 43, FeatureLevels.SUPPORTED);
  }

  @Test
  void aDeletionOfAnEarlierVersionKeepsNamesInBackquotes() {
    for (boolean marked : List.of(false, true)) {
      byte[] node = (marked ? "pump***" : "pump*").getBytes(StandardCharsets.UTF_8);
      ByteBuffer stored = ByteBuffer.allocate(12 + node.length).putInt(1).putInt(1);
      stored.putInt(node.length).put(node).flip();

      PathPattern pattern = EntryFields.readPatterns(stored).get(0);
      assertThat(pattern.matches("pump1")).isTrue();
      assertThat(pattern.matches("`pump 2`")).isEqualTo(marked);
    }
  }
}
