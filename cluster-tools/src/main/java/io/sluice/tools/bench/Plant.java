package io.sluice.tools.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.apache.iotdb.session.Session;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.write.record.Tablet;
import org.apache.tsfile.write.schema.IMeasurementSchema;
import org.apache.tsfile.write.schema.MeasurementSchema;

/**
 * A simulated plant of 100 devices. Each has five DOUBLE readings with three decimals, which drift
 * with a standard deviation of 0.1 per row, and five INT64 counters, which rise by 0 to 9 per row.
 */
final class Plant implements DeviceRows {
  static final String DATABASE = "root.plant";
  static final int DEVICES = 100;
  static final int SERIES_PER_DEVICE = 10;
  static final int CALLS_PER_SECOND = 10;
  static final int POINTS_PER_CALL = DEVICES * SERIES_PER_DEVICE / CALLS_PER_SECOND;

  private static final int READINGS = 5;
  private static final int TABLET_ROWS = 1_000;
  private static final List<String> NAMES =
      IntStream.range(0, SERIES_PER_DEVICE).mapToObj(i -> "s" + i).toList();
  private static final List<TSDataType> TYPES =
      IntStream.range(0, SERIES_PER_DEVICE)
          .mapToObj(i -> i < READINGS ? TSDataType.DOUBLE : TSDataType.INT64)
          .toList();

  private final Random random;

  /** The counters, and the readings in thousandths. */
  private final long[] levels;

  private int nextDevice;
  private long thousandths;

  Plant() {
    this(1);
  }

  Plant(long seed) {
    random = new Random(seed);
    levels = random.longs(DEVICES * SERIES_PER_DEVICE, 0, 100_000).toArray();
  }

  /** Writes a row for each of the next ten devices in one call. */
  void writeRecords(Session session, long timeMs)
      throws IoTDBConnectionException, StatementExecutionException {
    int count = DEVICES / CALLS_PER_SECOND;
    List<String> devices = new ArrayList<>();
    List<List<Object>> values = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      devices.add(path(nextDevice));
      values.add(nextRow(nextDevice));
      nextDevice = (nextDevice + 1) % DEVICES;
    }
    session.insertRecords(
        devices,
        Collections.nCopies(count, timeMs),
        Collections.nCopies(count, NAMES),
        Collections.nCopies(count, TYPES),
        values);
  }

  /** Returns the rows of {@link #writeRecords} as line protocol. */
  String lines(long timeMs) {
    StringBuilder lines = new StringBuilder();
    for (int line = 0; line < DEVICES / CALLS_PER_SECOND; line++) {
      List<Object> values = nextRow(nextDevice);
      lines.append('d').append(nextDevice);
      for (int i = 0; i < SERIES_PER_DEVICE; i++) {
        lines
            .append(i == 0 ? ' ' : ',')
            .append(NAMES.get(i))
            .append('=')
            .append(values.get(i))
            .append(i < READINGS ? "" : "i");
      }
      lines.append(' ').append(timeMs).append("000000\n");
      nextDevice = (nextDevice + 1) % DEVICES;
    }
    return lines.toString();
  }

  /** Writes one row of a device that {@link #writeRecords} does not write. */
  void writeRecord(Session session, String device, long timeMs)
      throws IoTDBConnectionException, StatementExecutionException {
    session.insertRecord(device, timeMs, NAMES, TYPES, nextRow(0));
  }

  /** Writes rows of all devices as tablets, one row per second. */
  void writeTablets(Session session, int rows)
      throws IoTDBConnectionException, StatementExecutionException {
    List<IMeasurementSchema> schemas =
        IntStream.range(0, SERIES_PER_DEVICE)
            .<IMeasurementSchema>mapToObj(i -> new MeasurementSchema(NAMES.get(i), TYPES.get(i)))
            .toList();
    for (int first = 0; first < rows; first += TABLET_ROWS) {
      for (int device = 0; device < DEVICES; device++) {
        Tablet tablet = new Tablet(path(device), schemas, Math.min(TABLET_ROWS, rows - first));
        for (int row = 0; row < tablet.getMaxRowNumber(); row++) {
          tablet.addTimestamp(row, Workload.timeMs(first + row));
          List<Object> values = nextRow(device);
          for (int i = 0; i < SERIES_PER_DEVICE; i++) {
            tablet.addValue(NAMES.get(i), row, values.get(i));
          }
        }
        session.insertTablet(tablet, true);
      }
    }
  }

  @Override
  public double sum() {
    return (double) thousandths / 1000;
  }

  @Override
  public List<Object> nextRow(int device) {
    List<Object> values = new ArrayList<>(SERIES_PER_DEVICE);
    for (int i = 0; i < SERIES_PER_DEVICE; i++) {
      int series = device * SERIES_PER_DEVICE + i;
      if (i < READINGS) {
        levels[series] += Math.round(100 * random.nextGaussian());
        values.add((double) levels[series] / 1000);
      } else {
        levels[series] += random.nextInt(10);
        values.add(levels[series]);
      }
      thousandths += levels[series] * (i < READINGS ? 1 : 1000);
    }
    return values;
  }

  private static String path(int device) {
    return DATABASE + ".d" + device;
  }
}
