package io.sluice.storage.tsfile.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.merge.TsFileMerger;
import io.sluice.storage.tsfile.read.FileKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.TsFileSequenceReader;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The sizes of compact files, after a seal and after a merge. */
@Tag("storage")
class CompactSizesTest {
  private static final int ROWS = 14_400;

  @TempDir Path folder;
  private final Random random = new Random(1);
  private final PlantSignals plant = new PlantSignals(random);
  private final long[] times = plant.seconds(ROWS);
  private int files;

  @Test
  void aPlantTakesLessThanOneBytePerPoint() throws IOException {
    plant.addMix(times);
    assertThat(bytes() / ROWS / 10).isLessThan(1);
  }

  @Test
  void qualitiesAndRareSetpointsCostAlmostNothing() throws IOException {
    plant.addMix(times);
    double without = bytes();
    for (SeriesKey key : List.copyOf(plant.points.keySet())) {
      plant.add(
          PlantSignals.series(key.measurement() + "@quality", TSDataType.INT32),
          times,
          row -> row == 99 ? 0 : 192);
    }
    plant.add(
        PlantSignals.series("limit", TSDataType.DOUBLE), new long[] {500, 7_000_500}, row -> 1.5);
    assertThat((bytes() - without) / ROWS / 10).isLessThan(0.07);
  }

  @Test
  void aWideDeviceSharesItsTimestampsInLongChunks() throws IOException {
    for (int i = 0; i < 300; i++) {
      plant.add(
          PlantSignals.series("s" + i, TSDataType.BOOLEAN),
          Arrays.copyOf(times, 4_096),
          row -> true);
    }
    assertThat(bytes() / 4_096 / 300).isLessThan(0.06);
  }

  @Test
  void individualTimestampsAreNotShared() throws IOException {
    for (int i = 0; i < 20; i++) {
      long offset = i * 50L;
      plant.add(
          PlantSignals.series("s" + i, TSDataType.INT32),
          Arrays.stream(plant.seconds(ROWS)).map(time -> time + offset).toArray(),
          row -> 1);
    }
    assertThat(bytes() / ROWS / 20).isLessThan(0.6);
  }

  @ParameterizedTest
  @ValueSource(
      doubles = {
        -0.0,
        Double.NaN,
        Double.POSITIVE_INFINITY,
        1e30,
        1 / 3.0,
        140.123456789,
        -9_999_999
      })
  void anUnusualValueDoesNotInflateItsNeighbors(double unusual) throws IOException {
    SeriesInfo series = PlantSignals.series("s", TSDataType.DOUBLE);
    plant.add(series, times, plant.walk(5, digits -> digits / 100.0));
    double without = bytes();
    plant.add(series, times, row -> row % 2_048 == 0 ? unusual : null);
    assertThat(bytes()).isLessThan(without * 1.04);
  }

  @Test
  void aFewLevelsAndWidenedFloatsGetTheirOwnEncodings() throws IOException {
    long[] even = LongStream.range(0, ROWS).toArray();
    SeriesInfo series = PlantSignals.series("s", TSDataType.DOUBLE);
    double[] levels = random.doubles(20).toArray();
    plant.add(series, even, row -> levels[random.nextInt(levels.length)]);
    assertThat(bytes() / ROWS).isLessThan(1.6);
    plant.add(series, even, row -> (double) (float) (52 + random.nextGaussian() / 2));
    assertThat(bytes() / ROWS).isLessThan(3.1);
  }

  @ParameterizedTest
  @CsvSource({"TEXT,1,0.3", "TEXT,200,0.3", "STRING,1,0.55"})
  void aLongTextIsRarelyRepeatedInStatistics(TSDataType type, int interval, double copies)
      throws IOException {
    plant.addMix(times);
    double without = bytes();
    plant.add(
        PlantSignals.series("report", type),
        Arrays.copyOf(times, 72 * interval),
        row -> row % interval == 0 ? text(row, 100_000) : null);
    assertThat((bytes() - without) / 72 / 100_000).isLessThan(copies);
  }

  @Test
  void aSingleLongTextCostsNoMoreThanWithItsOwnTimestamps() throws IOException {
    plant.addMix(times);
    plant.add(
        PlantSignals.series("report", TSDataType.TEXT),
        new long[] {times[5]},
        row -> text(row, 1_000_000));
    assertThat(bytes()).isLessThan(2_500_000);
  }

  @ParameterizedTest
  @CsvSource({"false,1,100000", "false,1,300000", "true,1,100000", "true,6,100000"})
  void longTextsLeaveTheIndexSmall(boolean aligned, int columns, int length) throws IOException {
    for (int i = 0; i < columns; i++) {
      SeriesInfo series = PlantSignals.series("report" + i, TSDataType.TEXT);
      plant.add(
          new SeriesInfo(series.device(), aligned, series.spec()),
          Arrays.copyOf(times, 32_000_000 / length / columns),
          row -> text(row, length));
    }
    for (Path file : sealedAndMerged()) {
      try (var reader = new TsFileSequenceReader(file.toString())) {
        assertThat((double) reader.getAllMetadataSize() / (double) Files.size(file))
            .isLessThan(0.4);
      }
    }
  }

  @Test
  void anEarlierSeriesDoesNotPreventSharing() throws IOException {
    plant.addMix(times);
    double without = bytes();
    plant.add(
        PlantSignals.series("retired", TSDataType.INT32),
        LongStream.range(-80_000, -10_000).toArray(),
        row -> 0);
    assertThat(bytes()).isLessThan(without * 1.1);
  }

  private static Binary text(int row, int length) {
    return new Binary(row + "x".repeat(length), StandardCharsets.UTF_8);
  }

  /** Returns the larger of the two sizes. */
  private double bytes() throws IOException {
    List<Path> both = sealedAndMerged();
    return (double) Math.max(Files.size(both.get(0)), Files.size(both.get(1)));
  }

  /**
   * Returns a sealed and a merged file. The input of the merge has the layout of older versions.
   */
  private List<Path> sealedAndMerged() throws IOException {
    FileKey sealed = plant.seal(fresh(), plant.points, SealOptions.DEFAULT, TsFileDialect.COMPACT);
    FileKey older = plant.seal(fresh(), plant.points, SealOptions.DEFAULT, TsFileDialect.SLUICE);
    Path merged = fresh();
    new TsFileMerger(SealOptions.DEFAULT, () -> TsFileDialect.COMPACT)
        .merge(
            List.of(new SealedFileMerger.Input(older, series -> List.of(), 0)),
            List.of(merged),
            series -> Optional.empty(),
            () -> true);
    assertThat(RandomDevices.difference(plant.points, LibraryReads.points(merged))).isEmpty();
    return List.of(sealed.path(), merged);
  }

  private Path fresh() {
    return folder.resolve(files++ + ".tsfile");
  }
}
