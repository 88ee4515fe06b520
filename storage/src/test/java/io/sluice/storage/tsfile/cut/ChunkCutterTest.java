package io.sluice.storage.tsfile.cut;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Writes;
import io.sluice.storage.tsfile.read.IndexCheck;
import io.sluice.storage.tsfile.write.LibraryReads;
import io.sluice.storage.tsfile.write.RandomDevices;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("storage")
class ChunkCutterTest {
  @TempDir Path folder;

  static LongStream seeds() {
    return LongStream.range(0, 80);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCutHoldsExactlyWhatIsLeft(long seed) throws IOException {
    Random random = new Random(seed);
    SealOptions options = random.nextInt(4) == 0 ? SealOptions.DEFAULT : RandomDevices.TINY;
    RandomDevices devices = new RandomDevices(random);
    Map<SeriesKey, NavigableMap<Long, Object>> points = devices.points(1_000, 150, 120);
    Path source = folder.resolve("source.tsfile");
    new TsFileSealer(options).write(source, devices.columns(points).iterator());

    long firstTime = random.nextBoolean() ? Long.MIN_VALUE : 990 + random.nextInt(170);
    Set<String> dropped = new HashSet<>();
    Map<SeriesKey, List<TimeRange>> hidden = new TreeMap<>();
    for (SeriesInfo info : devices.series()) {
      if (random.nextInt(8) == 0) {
        dropped.add(info.device());
      }
      hidden.put(info.key(), ranges(random));
    }
    Map<SeriesKey, NavigableMap<Long, Object>> expected = left(points, firstTime, dropped, hidden);

    Path target = folder.resolve("target.tsfile");
    ChunkCutter cutter = new ChunkCutter(options);
    Optional<SealedFileWriter.Facts> facts =
        cutter.cut(source, target, device -> !dropped.contains(device), firstTime, hidden::get);

    if (expected.isEmpty()) {
      assertThat(facts).isEmpty();
      assertThat(folder).isDirectoryNotContaining(path -> !path.equals(source));
      return;
    }
    assertThat(RandomDevices.difference(expected, LibraryReads.points(target))).isEmpty();
    assertThat(facts.orElseThrow())
        .isEqualTo(
            new SealedFileWriter.Facts(
                Files.size(target),
                DurableFiles.crc32c(target),
                RandomDevices.span(expected),
                expected.values().stream().mapToLong(Map::size).sum()));
    assertThat(cutter.series(target).stream().map(SeriesInfo::key))
        .containsExactlyElementsOf(expected.keySet());
    assertThat(cutter.series(target)).allMatch(info -> devices.describes(info, points));
    IndexCheck.chunks(target, expected);
    IndexCheck.rows(target, expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"root.site17", "root.fleet.eu.site17", "root.`a.b`.工厂"})
  void aRenamedCopyHasTheSamePointsAndIsReproducible(String prefix) throws IOException {
    UnaryOperator<String> rename = device -> prefix + device.substring("root".length());
    ChunkCutter cutter = new ChunkCutter(SealOptions.DEFAULT);
    for (int seed = 0; seed < 5; seed++) {
      RandomDevices devices = new RandomDevices(new Random(seed));
      Map<SeriesKey, NavigableMap<Long, Object>> points = devices.points(0, 150, 120);
      Path source = folder.resolve("source" + seed);
      new TsFileSealer(RandomDevices.TINY).write(source, devices.columns(points).iterator());
      Path copy = folder.resolve("copy" + seed);
      Path again = folder.resolve("again" + seed);
      Path back = folder.resolve("back" + seed);

      SealedFileWriter.Facts facts =
          cutter
              .temporaryCopy(source, copy, rename, Long.MIN_VALUE, key -> List.of())
              .orElseThrow();
      cutter.temporaryCopy(source, again, rename, Long.MIN_VALUE, key -> List.of());
      cutter.temporaryCopy(
          copy,
          back,
          device -> "root" + device.substring(prefix.length()),
          Long.MIN_VALUE,
          key -> List.of());

      assertThat(cutter.series(copy))
          .containsExactlyInAnyOrderElementsOf(
              cutter.series(source).stream()
                  .map(one -> new SeriesInfo(rename.apply(one.device()), one.aligned(), one.spec()))
                  .toList());
      assertThat(RandomDevices.difference(LibraryReads.points(source), LibraryReads.points(back)))
          .isEmpty();
      assertThat(facts.crc32c()).isEqualTo(DurableFiles.crc32c(copy));
      assertThat(again).hasSameBinaryContentAs(copy);
    }
  }

  @Test
  void chunksThatExceedTheOutputBufferAreCopiedUnchanged() throws IOException {
    long[] times = LongStream.range(0, 50_000).toArray();
    long[] values = new Random(1).longs(times.length).toArray();
    PointBatch points = new PointBatch(TSDataType.INT64, times, values, times.length);
    List<SealedFileWriter.Column> columns =
        List.of(
            new SealedFileWriter.Column(Writes.spec("a", points.type()), points),
            new SealedFileWriter.Column(Writes.spec("b", points.type()), points));
    Path source = folder.resolve("source");
    Path copy = folder.resolve("copy");
    SealedFileWriter.Facts facts =
        new TsFileSealer(SealOptions.DEFAULT)
            .write(
                source,
                List.of(new SealedFileWriter.DevicePoints("root.a.d", false, columns)).iterator());

    assertThat(
            new ChunkCutter(SealOptions.DEFAULT)
                .temporaryCopy(source, copy, device -> device, Long.MIN_VALUE, key -> List.of()))
        .contains(facts);
    assertThat(Files.mismatch(source, copy)).isEqualTo(-1);
  }

  private static List<TimeRange> ranges(Random random) {
    List<TimeRange> ranges = new ArrayList<>();
    int kind = random.nextInt(6);
    if (kind == 0) {
      ranges.add(TimeRange.ALL);
    } else if (kind < 4) {
      for (int i = 0; i < kind; i++) {
        long first = 990 + random.nextInt(160);
        ranges.add(new TimeRange(first, first + random.nextInt(40)));
      }
    }
    return ranges;
  }

  static Map<SeriesKey, NavigableMap<Long, Object>> left(
      Map<SeriesKey, NavigableMap<Long, Object>> points,
      long firstTime,
      Set<String> dropped,
      Map<SeriesKey, List<TimeRange>> hidden) {
    Map<SeriesKey, NavigableMap<Long, Object>> left = new TreeMap<>();
    points.forEach(
        (key, own) -> {
          NavigableMap<Long, Object> kept = new TreeMap<>(own.tailMap(firstTime, true));
          kept.keySet()
              .removeIf(time -> hidden.get(key).stream().anyMatch(range -> range.contains(time)));
          if (!kept.isEmpty() && !dropped.contains(key.device())) {
            left.put(key, kept);
          }
        });
    return left;
  }

  @Test
  void chunksThatAreKeptWholeAreCopiedAsTheyAre() throws IOException {
    RandomDevices devices = new RandomDevices(new Random(5));
    Map<SeriesKey, NavigableMap<Long, Object>> points = devices.points(0, 150, 120);
    Path source = folder.resolve("source.tsfile");
    new TsFileSealer(RandomDevices.TINY).write(source, devices.columns(points).iterator());

    Path target = folder.resolve("target.tsfile");
    // Other page sizes: what is rewritten would look different.
    new ChunkCutter(SealOptions.DEFAULT)
        .cut(source, target, device -> true, Long.MIN_VALUE, key -> List.of());

    assertThat(Files.size(target)).isEqualTo(Files.size(source));
    // The first cut puts devices in the library's order; from then on nothing changes.
    Path again = folder.resolve("again.tsfile");
    new ChunkCutter(SealOptions.DEFAULT)
        .cut(target, again, device -> true, Long.MIN_VALUE, key -> List.of());
    assertThat(Files.mismatch(target, again)).isEqualTo(-1);
  }

  @Test
  void aCutOfACutIsStillExact() throws IOException {
    RandomDevices devices = new RandomDevices(new Random(11));
    Map<SeriesKey, NavigableMap<Long, Object>> points = devices.points(0, 150, 120);
    Path file = folder.resolve("0");
    new TsFileSealer(RandomDevices.TINY).write(file, devices.columns(points).iterator());
    for (int i = 1; i < 10; i++) {
      Path next = folder.resolve("" + i);
      long firstTime = i * 12L;
      new ChunkCutter(RandomDevices.TINY)
          .cut(file, next, device -> true, firstTime, key -> List.of());
      Map<SeriesKey, NavigableMap<Long, Object>> expected = new TreeMap<>();
      points.forEach((key, own) -> expected.put(key, own.tailMap(firstTime, true)));
      expected.values().removeIf(Map::isEmpty);
      assertThat(RandomDevices.difference(expected, LibraryReads.points(next))).isEmpty();
      file = next;
    }
  }
}
