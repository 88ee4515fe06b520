package io.sluice.storage.tsfile.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.Definitions;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.merge.TsFileConverter;
import io.sluice.storage.tsfile.merge.TsFileMerger;
import io.sluice.storage.tsfile.read.ChunkFacts;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.EncodedValues;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.IndexCheck;
import io.sluice.storage.tsfile.read.IndexWalk;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.read.ReceivedIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.header.ChunkHeader;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compact files keep their points and definitions through merges and copies. */
class CompactFilesTest {
  private static final SealOptions OPTIONS = new SealOptions(256, 2_000, 512, 8_000);
  private static final ChunkCutter CUTTER = new ChunkCutter(OPTIONS);
  private static final int ROWS = 3_000;

  @TempDir Path folder;

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("seeds", 2));
  }

  /** Returns the mix, and devices of all types and encodings whose series have some of its rows. */
  private static PlantSignals randomPlant(Random random) {
    var plant = new PlantSignals(random);
    long[] times = plant.seconds(ROWS);
    times[0] = Long.MIN_VALUE + 1;
    plant.addMix(times);
    var devices = new RandomDevices(random);
    for (SeriesInfo series : devices.series()) {
      SeriesSpec spec = series.spec();
      double density = random.nextBoolean() ? 1 : Math.pow(random.nextDouble(), 4);
      int first = random.nextInt(4) == 0 ? random.nextInt(ROWS) : 0;
      // An older layout does not show every requested encoding.
      boolean shown =
          spec.encoding() == TSEncoding.PLAIN
              || spec.encoding() == TSEncoding.DICTIONARY
              || spec.encoding() == TSEncoding.GORILLA;
      SeriesSpec usual = PlantSignals.series(spec.measurement(), spec.type()).spec();
      plant.add(
          new SeriesInfo(series.device(), series.aligned(), shown ? spec : usual),
          times,
          row -> row >= first && random.nextDouble() < density ? devices.value(spec.type()) : null);
    }
    return plant;
  }

  private static Function<SeriesKey, List<TimeRange>> randomDeletions(Random random) {
    Map<SeriesKey, List<TimeRange>> drawn = new HashMap<>();
    return series ->
        drawn.computeIfAbsent(
            series,
            key ->
                switch (random.nextInt(6)) {
                  case 0 -> List.of(TimeRange.ALL);
                  case 1 ->
                      List.of(
                          new TimeRange(
                              random.nextInt(1_500_000), 1_500_000L + random.nextInt(1_500_000)));
                  default -> List.of(new TimeRange(20_000, 30_000));
                });
  }

  private static boolean hides(List<TimeRange> ranges, long time) {
    return ranges.stream().anyMatch(range -> range.contains(time));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aMergeOfBothLayoutsLosesNothing(long seed) throws IOException {
    var random = new Random(seed);
    PlantSignals plant = randomPlant(random);
    var hidden = randomDeletions(random);
    List<SealedFileMerger.Input> inputs = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      long from = i == 0 ? Long.MIN_VALUE : i * 750_000L;
      long to = i * 750_000L + 900_000;
      FileKey file =
          plant.seal(
              folder.resolve("input" + i),
              plant.where((key, time) -> from <= time && time < to),
              OPTIONS,
              (seed + i) % 2 == 0 ? TsFileDialect.COMPACT : TsFileDialect.SLUICE);
      inputs.add(new SealedFileMerger.Input(file, hidden, i == 2 ? 1 : 0));
    }
    List<Path> targets = List.of(folder.resolve("first"), folder.resolve("second"));

    new TsFileMerger(OPTIONS, () -> TsFileDialect.COMPACT)
        .merge(inputs, targets, series -> Optional.empty(), () -> true);

    var second = new TimeRange(1_500_000, 2_249_999);
    check(
        targets.get(0),
        plant,
        plant.where((key, time) -> !second.contains(time) && !hides(hidden.apply(key), time)));
    check(
        targets.get(1),
        plant,
        plant.where((key, time) -> second.contains(time) && !hides(hidden.apply(key), time)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void copiesKeepTheDefinitionsAndOlderReceiversSeeThemInTheChunks(long seed) throws IOException {
    var random = new Random(seed);
    PlantSignals plant = randomPlant(random);
    Path file =
        plant.seal(folder.resolve("sealed"), plant.points, OPTIONS, TsFileDialect.COMPACT).path();
    check(file, plant, plant.points);
    try (OpenTsFile open = OpenTsFile.open(file)) {
      assertThat(DeviceIndex.read(open, DeviceIds.of("root.plant.pump")).times())
          .hasSizeGreaterThan(4);
    }

    Path renamed = folder.resolve("renamed");
    CUTTER.temporaryCopy(
        file, renamed, device -> "root.site." + device, Long.MIN_VALUE, series -> List.of());
    for (TsFileDialect dialect : List.of(TsFileDialect.COMPACT, TsFileDialect.SLUICE)) {
      var hidden = randomDeletions(random);
      UnaryOperator<String> original = device -> device.substring("root.site.".length());
      Path copy = folder.resolve(dialect.name());
      CUTTER.temporaryCopy(
          renamed,
          copy,
          dialect,
          original,
          Long.MIN_VALUE,
          key -> hidden.apply(new SeriesKey(original.apply(key.device()), key.measurement())));
      check(copy, plant, plant.where((key, time) -> !hides(hidden.apply(key), time)));
      assertThat(isCompact(copy)).isEqualTo(dialect == TsFileDialect.COMPACT);
    }

    Path cut = folder.resolve("cut");
    CUTTER.cut(folder.resolve("SLUICE"), cut, device -> true, 50_000, series -> List.of());
    assertThat(isCompact(cut)).as("a copy of the older layout").isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"IOTDB_1", "IOTDB_2"})
  void iotdbGetsNoSharedTimestampsAndNoEncodingThatItRounds(TsFileDialect dialect)
      throws IOException {
    var plant = new PlantSignals(new Random(1));
    plant.addMix(plant.seconds(ROWS));
    Path file =
        plant.seal(folder.resolve("sealed"), plant.points, OPTIONS, TsFileDialect.COMPACT).path();
    Path copy = folder.resolve("copy");

    CUTTER.temporaryCopy(
        file, copy, dialect, UnaryOperator.identity(), Long.MIN_VALUE, series -> List.of());

    assertThat(RandomDevices.difference(plant.points, LibraryReads.points(copy))).isEmpty();
    try (OpenTsFile open = OpenTsFile.open(copy)) {
      IndexWalk.Device device = IndexWalk.start(open, Integer.MAX_VALUE).next();
      assertThat(device.times()).isEmpty();
      for (IndexWalk.Series series : device.series()) {
        SeriesSpec spec =
            plant.schema.get(new SeriesKey(device.path(), series.measurement())).spec();
        for (ChunkFacts chunk : series.chunks()) {
          ChunkHeader header = ChunkLayout.read(open, chunk).header();
          assertThat(header.getEncodingType()).isEqualTo(spec.encoding());
          assertThat(header.getCompressionType()).isEqualTo(spec.compression());
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SLUICE", "COMPACT"})
  void aConversionKeepsTheLayoutOfItsSource(TsFileDialect dialect) throws IOException {
    var plant = new PlantSignals(new Random(1));
    plant.addMix(plant.seconds(ROWS));
    FileKey source =
        plant.seal(folder.resolve("source"), plant.points, SealOptions.DEFAULT, dialect);
    Path copy = folder.resolve("copy");

    TsFileConverter.convert(source, copy, series -> Optional.empty(), (series, point) -> {});

    check(copy, plant, plant.points);
    assertThat(copy).hasSameBinaryContentAs(source.path());
    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files).containsExactlyInAnyOrder(source.path(), copy);
    }
  }

  @ParameterizedTest
  @CsvSource({"40,true", "60,false"})
  void rarelyWrittenSeriesDoNotFillTheHeapWithEmptyChunks(int rounds, boolean shared)
      throws IOException {
    var random = new Random(1);
    long[] times = new long[rounds * OPTIONS.chunkPointsMax()];
    Arrays.setAll(times, row -> ((long) row << 40) + random.nextLong(1L << 39));
    List<ColumnInMemory> columns = new ArrayList<>();
    for (int i = 0; i < 1_100; i++) {
      SeriesSpec spec = PlantSignals.series("s" + i, TSDataType.INT64).spec();
      var points = new PointBatch(TSDataType.INT64, times, times, i < 100 ? times.length : 1);
      columns.add(new ColumnInMemory(new SealedFileWriter.Column(spec, points), OPTIONS));
    }
    assertThat(new SharedTimes(columns, OPTIONS).savesSpace()).isEqualTo(shared);
  }

  @Test
  void everyBitPatternSurvives() throws IOException {
    var random = new Random(1);
    double[] doubles = new double[ROWS];
    float[] floats = new float[ROWS];
    for (int row = 0; row < ROWS; row++) {
      long bits = random.nextLong() | (random.nextBoolean() ? 0x7FF8_0000_7FC0_0000L : 0);
      boolean decimal = random.nextInt(ROWS) > row - 500;
      doubles[row] = decimal ? row / 10.0 : Double.longBitsToDouble(bits);
      floats[row] = decimal ? row / 10f : Float.intBitsToFloat((int) bits);
    }
    for (int count : new int[] {1, 2, 8, 600, 1_000, ROWS}) {
      for (PointBatch page :
          List.of(
              new PointBatch(TSDataType.DOUBLE, null, doubles, count),
              new PointBatch(TSDataType.FLOAT, null, floats, count))) {
        var bytes = new PageBytes();
        FractionPage.encode(page, bytes);
        Object decoded =
            EncodedValues.decode(
                ByteBuffer.wrap(bytes.array(), 0, bytes.length()),
                page.type(),
                TSEncoding.TS_2DIFF,
                count);
        assertThat(ValueEncoder.patterns(new PointBatch(page.type(), null, decoded, count)))
            .isEqualTo(ValueEncoder.patterns(page));
      }
    }
  }

  @Test
  void definitionsHaveAFixedFormatAndALimit() throws IOException {
    String stored = "eJxjYGBgZGBg4CjKzy/RS9RLAXHAuJiZgR0ANpEDbw==";
    var spec = new SeriesSpec("s", TSDataType.FLOAT, TSEncoding.PLAIN, CompressionType.LZ4);
    assertThat(Definitions.decode(stored, 1_000).of("root.a.d"))
        .contains(new Definitions.Device(true, Map.of("s", spec)));
    assertThatThrownBy(() -> Definitions.decode(stored, 200)).hasMessageContaining("SLUICE_HEAP");
    assertThatThrownBy(() -> Definitions.decode(stored.substring(0, 20), 1_000))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static boolean isCompact(Path file) throws IOException {
    try (OpenTsFile open = OpenTsFile.open(file)) {
      return !open.definitions().isEmpty();
    }
  }

  private static void check(
      Path file, PlantSignals plant, Map<SeriesKey, NavigableMap<Long, Object>> expected)
      throws IOException {
    ReceivedIndex.check(file);
    assertThat(RandomDevices.difference(expected, LibraryReads.points(file))).isEmpty();
    assertThat(CUTTER.series(file))
        .isEqualTo(expected.keySet().stream().map(plant.schema::get).toList());
    IndexCheck.chunks(file, expected);
    IndexCheck.rows(file, expected);
  }
}
