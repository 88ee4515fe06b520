package io.sluice.storage.region.memtable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwingingDoorTest {
  private static PointBatch points(double... values) {
    long[] times = new long[values.length];
    Arrays.setAll(times, i -> i + 1);
    return new PointBatch(TSDataType.DOUBLE, times, values, values.length);
  }

  private static String shown(PointBatch points) {
    return Arrays.toString(Arrays.copyOf(points.times(), points.count()));
  }

  /** The answers are what IoTDB 1.2 keeps of the same points. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2 | 0 | 1000 | 1 1 1 1 1 1 1 | [1, 7]",
        "2 | 0 | 1000 | 10 20 1 30 | [1, 2, 3, 4]",
        "2 | 1 | 1000 | 10 20 1 30 | [1, 3, 4]",
        "2 | 0 | 4 | 1 1 1 1 1 1 1 1 1 1 1 | [1, 5, 9, 11]",
      })
  void pointsOnALineAreLeftOut(
      double deviation, long shortest, long longest, String values, String kept) {
    double[] given = Arrays.stream(values.split(" ")).mapToDouble(Double::parseDouble).toArray();
    assertThat(
            shown(
                new SwingingDoor(deviation, shortest, longest).kept(Long.MIN_VALUE, points(given))))
        .isEqualTo(kept);
  }

  /** Fails with this bug: an older value that a point had replaced was there again. */
  @Test
  void whatMayHaveReplacedAnEarlierPointStays() {
    SwingingDoor door = new SwingingDoor(2, 0, Long.MAX_VALUE);
    PointBatch points = points(1, 1, 1, 1, 1, 1, 1);
    assertThat(shown(door.kept(3, points))).isEqualTo("[1, 2, 3, 4, 7]");
    assertThat(shown(door.kept(7, points))).isEqualTo("[1, 2, 3, 4, 5, 6, 7]");
  }

  @Test
  void aSpikeOf100NanosecondsStays() {
    long start = 1_772_000_000_000_000_000L;
    var spike =
        new PointBatch(
            TSDataType.DOUBLE,
            new long[] {start, start + 100, start + 200},
            new double[] {0, 1000, 0},
            3);
    assertThat(new SwingingDoor(1, 0, Long.MAX_VALUE).kept(Long.MIN_VALUE, spike).count())
        .isEqualTo(3);
  }

  @Test
  void aWaveKeepsItsShape() {
    double[] wave = new double[100];
    Arrays.setAll(wave, i -> 10 * Math.sin(Math.toRadians(i)));
    assertThat(new SwingingDoor(0.01, 0, Long.MAX_VALUE).kept(Long.MIN_VALUE, points(wave)).count())
        .isEqualTo(15);
  }

  /**
   * Fails with this bug: the doors start anew at the point that passed them, not the one before.
   */
  @Test
  void whatIsLeftOutIsNearTheLineBetweenItsNeighbours() {
    Random random = new Random(7);
    for (int round = 0; round < 200; round++) {
      double[] values = new double[50];
      for (int i = 1; i < values.length; i++) {
        values[i] = values[i - 1] + random.nextGaussian();
      }
      PointBatch all = points(values);
      double deviation = random.nextInt(4);
      PointBatch kept = new SwingingDoor(deviation, 0, Long.MAX_VALUE).kept(Long.MIN_VALUE, all);
      assertThat(kept.times()[kept.count() - 1]).isEqualTo(values.length);
      for (int k = 1; k < kept.count(); k++) {
        int from = (int) kept.times()[k - 1] - 1;
        int to = (int) kept.times()[k] - 1;
        for (int i = from; i <= to; i++) {
          double line = values[from] + (values[to] - values[from]) * (i - from) / (to - from);
          assertThat(values[i]).as("round %d", round).isCloseTo(line, within(2 * deviation + 1e-9));
        }
      }
    }
  }

  @Test
  void whatIsNoNumberStaysWithItsNeighbours() {
    PointBatch points = points(1, 1, 1, Double.NaN, 1, 1, 1);
    assertThat(shown(new SwingingDoor(2, 0, Long.MAX_VALUE).kept(Long.MIN_VALUE, points)))
        .isEqualTo("[1, 3, 4, 5, 7]");
  }

  @Test
  void onlySeriesWhoseUserAskedLoseAnything() {
    MemTable table = new MemTable();
    SeriesInfo asked = series("a", false);
    for (SeriesInfo one : List.of(asked, series("b", false), series("c", true))) {
      table.append(List.of(new WrittenPoints(one.device(), one.aligned(), one.spec(), run())), 1);
    }
    var sdt = new SeriesProperties(null, Map.of(), Map.of(), Map.of("compdev", "2"));
    StringBuilder counts = new StringBuilder();
    table
        .inOrder(Long.MIN_VALUE, key -> key.device().equals("root.b") ? SeriesProperties.NONE : sdt)
        .forEachRemaining(
            device -> counts.append(device.columns().get(0).points().count()).append(' '));
    assertThat(counts).hasToString("2 9 9 ");
    assertThat(table.points(asked.key(), 0, 1).count()).as("until they go to a file").isEqualTo(9);
  }

  private static PointRun run() {
    PointBatch points = points(1, 1, 1, 1, 1, 1, 1, 1, 1);
    return new PointRun(TSDataType.DOUBLE, points.times(), points.values(), 9);
  }

  private static SeriesInfo series(String device, boolean aligned) {
    return new SeriesInfo(
        "root." + device,
        aligned,
        new SeriesSpec("s", TSDataType.DOUBLE, TSEncoding.GORILLA, CompressionType.LZ4));
  }
}
