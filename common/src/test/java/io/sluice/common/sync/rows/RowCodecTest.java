package io.sluice.common.sync.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.sync.StoredSeries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowCodecTest {
  private static final long START_MS = 1_800_000_000_000L;
  private static final long SEED = Long.getLong("sluice.rows.seed", 1);
  private static final List<TSDataType> TYPES =
      Arrays.stream(TSDataType.values())
          .filter(type -> type != TSDataType.VECTOR && type != TSDataType.UNKNOWN)
          .filter(type -> !type.name().equals("OBJECT"))
          .toList();
  private static final long[] SPECIAL_BITS = {
    0,
    1,
    -1,
    Long.MIN_VALUE,
    Long.MAX_VALUE,
    0x7FF0L << 48,
    0xFFF0L << 48,
    (0x7FF8L << 48) + 77,
    0x8000_0000L,
    0x7F80_0000L,
    0xFF80_0000L,
    0x7FC0_0123L
  };

  private RowEncoder encoder = new RowEncoder(RowFormat.VERSION_6);
  private RowDecoder decoder = new RowDecoder(RowFormat.VERSION_6);

  @Test
  void allTypesSurviveBitForBit() throws Exception {
    var random = new Random(SEED);
    assertThat(TYPES).hasSize(10);
    for (int i = 0; i < 1_000; i++) {
      send(randomBatch(random));
    }
  }

  @Test
  void thePlantTakesAboutOneBytePerPoint() throws Exception {
    assertThat(plantBytesPerPoint(1)).isLessThan(1.2);
  }

  @Test
  void thePlantTakesAboutOneBytePerPointWithTenRowsPerBatch() throws Exception {
    assertThat(plantBytesPerPoint(10)).isLessThan(1.2);
  }

  @Test
  void aLonePointTakesAFewBytes() throws Exception {
    var random = new Random(SEED);
    int bytes = 0;
    for (int i = 0; i < 200; i++) {
      long[] time = {START_MS + 200L * i + random.nextInt(5)};
      double[] value = {(20_000 + random.nextInt(100)) / 1000.0};
      bytes += send(List.of(new SeriesPoints(series(0, 0, TSDataType.DOUBLE), time, value, 1)));
    }
    assertThat(bytes / 200.0).isLessThan(3);
  }

  @Test
  void oneLongDecimalDoesNotSlowTheSeriesDown() throws Exception {
    var random = new Random(SEED);
    double[] values = new double[2_000];
    Arrays.setAll(values, i -> (200 + random.nextInt(4)) / 10.0);
    values[5] = 20.123456789;
    values[50] = Double.NaN;
    var series = series(0, 0, TSDataType.DOUBLE);
    assertThat(send(List.of(new SeriesPoints(series, new long[2_000], values, 2_000))))
        .isLessThan(1_000);
  }

  @Test
  void seriesBeyondTheDictionaryCostTheirDefinitionAndEventuallyReplaceOldOnes() throws Exception {
    use(RowFormat.VERSION_4);
    assertThat(cycleBytesPerPoint(0, 3_000)).isLessThan(10);
    assertThat(cycleBytesPerPoint(0, 3_000)).isLessThan(3);
    assertThat(cycleBytesPerPoint(5_000, 100)).isGreaterThan(1);
    cycleBytesPerPoint(10_000, SeriesDictionary.UNLISTED_MAX / 10 - 1_000);
    for (int i = 0; i < 12; i++) {
      cycleBytesPerPoint(5_000, 100);
    }
    assertThat(cycleBytesPerPoint(5_000, 100)).isLessThan(0.2);
  }

  @Test
  void splitKeepsEveryPointAndRejectsOnlyAnOversizedValue() throws Exception {
    var random = new Random(SEED);
    long[] numbers = random.longs(40_000).toArray();
    var column = new SeriesPoints(series(0, 0, TSDataType.INT64), numbers, numbers, 40_000);
    int at = 0;
    for (RowBatch batch : RowBatch.split(List.of(column)).orElseThrow()) {
      assertThat(send(batch.columns())).isLessThan(RowBatch.WEIGHT_MAX);
      assertThat(batch.columns()).containsExactly(column.slice(at, at + batch.points()));
      at += batch.points();
    }
    assertThat(at).isEqualTo(40_000);
    assertThat(RowBatch.split(List.of(blob(400_000), blob(400_000))).orElseThrow()).hasSize(2);
    assertThat(RowBatch.split(List.of(column, blob(RowBatch.WEIGHT_MAX)))).isEmpty();
    assertThatThrownBy(() -> encoder.encode(new RowBatch(List.of(column))))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void malformedBytesAreRejectedOrDecodeToABoundedBatch() throws Exception {
    var random = new Random(SEED);
    int rejected = 0;
    for (int round = 0; round < 3_000; round++) {
      var sender = new RowEncoder(RowFormat.VERSION_6);
      var receiver = new RowDecoder(RowFormat.VERSION_6);
      for (int i = random.nextInt(3); i > 0; i--) {
        receiver.decode(sender.encode(new RowBatch(randomBatch(random))));
      }
      byte[] bytes = corrupt(sender.encode(new RowBatch(randomBatch(random))), random);
      try {
        assertThat(receiver.decode(bytes).weight()).isLessThanOrEqualTo(RowBatch.WEIGHT_MAX);
      } catch (MalformedRowsException e) {
        rejected++;
        assertThatThrownBy(() -> receiver.decode(bytes)).hasMessageContaining("earlier batch");
      } catch (RuntimeException e) {
        throw new AssertionError("Replay with -Dsluice.rows.seed=" + SEED, e);
      }
    }
    assertThat(rejected).isGreaterThan(2_000);
  }

  /** Both ends share the model, so a round trip cannot notice that the format has changed. */
  @ParameterizedTest
  @CsvSource({"4, 3914414003", "5, 3914414003", "6, 2032778971"})
  void theFormatIsStable(int protocol, long expected) {
    use(RowFormat.ofProtocol(protocol));
    var random = new Random(7);
    var checksum = new CRC32C();
    for (int i = 0; i < 100; i++) {
      checksum.update(encoder.encode(new RowBatch(randomBatch(random))));
    }
    assertThat(checksum.getValue()).isEqualTo(expected);
  }

  @Test
  void version6ListsMoreSeries() throws Exception {
    cycleBytesPerPoint(0, 3_500);
    assertThat(cycleBytesPerPoint(0, 3_500)).isLessThan(0.2);
  }

  @Test
  void version6SkipsUnchangedSeriesCheaply() throws Exception {
    assertThat(sparseBytes(RowFormat.VERSION_6)).isLessThan(sparseBytes(RowFormat.VERSION_4) / 2);
  }

  private long sparseBytes(RowFormat format) throws MalformedRowsException {
    use(format);
    cycleBytesPerPoint(0, 100);
    var random = new Random(SEED);
    long bytes = 0;
    long[] one = {1_000};
    for (int i = 0; i < 20; i++) {
      bytes +=
          send(
              IntStream.range(0, 1_000)
                  .filter(id -> random.nextBoolean())
                  .mapToObj(
                      id ->
                          new SeriesPoints(series(id / 10, id % 10, TSDataType.INT64), one, one, 1))
                  .toList());
    }
    return bytes;
  }

  private void use(RowFormat format) {
    encoder = new RowEncoder(format);
    decoder = new RowDecoder(format);
  }

  private int send(List<SeriesPoints> columns) throws MalformedRowsException {
    byte[] bytes = encoder.encode(new RowBatch(columns));
    assertThat(decoder.decode(bytes).columns()).as("seed %d", SEED).isEqualTo(columns);
    return bytes.length;
  }

  private double plantBytesPerPoint(int rows) throws MalformedRowsException {
    var random = new Random(SEED);
    long[] levels = random.longs(1_000, 0, 100_000).toArray();
    long bytes = 0;
    for (int second = 0; second < 100; second += rows) {
      for (int call = 0; call < 10; call++) {
        long[] times = new long[rows];
        for (int row = 0; row < rows; row++) {
          times[row] = START_MS + 1_000L * (second + row) + 100L * call + random.nextInt(8);
        }
        List<SeriesPoints> columns = new ArrayList<>();
        for (int id = 100 * call; id < 100 * (call + 1); id++) {
          boolean counter = id % 10 >= 5;
          long[] digits = new long[rows];
          for (int row = 0; row < rows; row++) {
            levels[id] += counter ? random.nextInt(10) : Math.round(100 * random.nextGaussian());
            digits[row] = levels[id];
          }
          var series = series(id / 10, id % 10, counter ? TSDataType.INT64 : TSDataType.DOUBLE);
          double[] readings = Arrays.stream(digits).mapToDouble(d -> (double) d / 1000).toArray();
          columns.add(new SeriesPoints(series, times, counter ? digits : readings, rows));
        }
        bytes += send(columns);
      }
    }
    return (double) bytes / 100_000;
  }

  /** Sends one constant point for each of ten series of each device. */
  private double cycleBytesPerPoint(int firstDevice, int devices) throws MalformedRowsException {
    long[] one = {1_000};
    List<SeriesPoints> columns = new ArrayList<>();
    for (int id = 0; id < 10 * devices; id++) {
      var series = series(firstDevice + id / 10, id % 10, TSDataType.INT64);
      columns.add(new SeriesPoints(series, one, one, 1));
    }
    long bytes = 0;
    for (RowBatch batch : RowBatch.split(columns).orElseThrow()) {
      bytes += send(batch.columns());
    }
    return (double) bytes / columns.size();
  }

  private static byte[] corrupt(byte[] bytes, Random random) {
    int at = random.nextInt(bytes.length);
    switch (random.nextInt(4)) {
      case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
      case 1 -> Arrays.fill(bytes, at, bytes.length, (byte) -random.nextInt(2));
      case 2 -> random.nextBytes(bytes);
      default -> {
        return Arrays.copyOf(bytes, random.nextInt(2 * bytes.length));
      }
    }
    return bytes;
  }

  private static List<SeriesPoints> randomBatch(Random random) {
    List<SeriesPoints> columns = new ArrayList<>();
    long[] times = {START_MS};
    for (int left = random.nextInt(8); left > 0; left--) {
      if (random.nextBoolean()) {
        times = new long[1 + random.nextInt(12)];
        Arrays.setAll(times, i -> randomBits(random));
      }
      TSDataType type = TYPES.get(random.nextInt(TYPES.size()));
      Object values = SeriesPoints.newValues(type, times.length);
      for (int i = 0; i < times.length; i++) {
        setRandom(type, values, i, random);
      }
      var series = series(random.nextInt(3), random.nextInt(2), type);
      columns.add(new SeriesPoints(series, times, values, times.length));
    }
    return columns;
  }

  private static void setRandom(TSDataType type, Object values, int i, Random random) {
    long bits = randomBits(random);
    boolean asBits = random.nextInt(3) == 0;
    double decimal = (random.nextInt(20_000) - 10_000) / StrictMath.pow(10, random.nextInt(18));
    switch (type) {
      case BOOLEAN -> ((boolean[]) values)[i] = asBits;
      case INT32, DATE -> ((int[]) values)[i] = (int) bits;
      case INT64, TIMESTAMP -> ((long[]) values)[i] = bits;
      case FLOAT ->
          ((float[]) values)[i] = asBits ? Float.intBitsToFloat((int) bits) : (float) decimal;
      case DOUBLE -> ((double[]) values)[i] = asBits ? Double.longBitsToDouble(bits) : 3 * decimal;
      default -> {
        byte[] text = new byte[random.nextInt(asBits ? 200 : 3)];
        for (int at = 0; at < text.length; at++) {
          text[at] = (byte) (asBits ? random.nextInt() : random.nextInt(3));
        }
        ((Binary[]) values)[i] = new Binary(text);
      }
    }
  }

  private static long randomBits(Random random) {
    return random.nextInt(4) == 0
        ? SPECIAL_BITS[random.nextInt(SPECIAL_BITS.length)]
        : random.nextLong() >> random.nextInt(Long.SIZE);
  }

  private static SeriesPoints blob(int length) {
    Binary[] values = {new Binary(new byte[length])};
    return new SeriesPoints(series(0, 0, TSDataType.BLOB), new long[1], values, 1);
  }

  private static StoredSeries series(int device, int measurement, TSDataType type) {
    return new StoredSeries(
        "root.plant.zähler" + device,
        "s" + measurement,
        device % 2 == 0,
        type,
        TSEncoding.PLAIN,
        CompressionType.LZ4);
  }
}
