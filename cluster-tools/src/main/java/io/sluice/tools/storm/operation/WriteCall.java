package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.StormClient;
import io.sluice.tools.storm.model.WriteBatch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.apache.iotdb.session.Session;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.write.record.Tablet;
import org.apache.tsfile.write.schema.IMeasurementSchema;
import org.apache.tsfile.write.schema.MeasurementSchema;

/** The ways in which a client can send rows. */
public enum WriteCall {
  TABLET(250_000),
  TABLETS(250_000),
  RECORDS(10_000),
  DEVICE_RECORDS(10_000),
  RECORD(1),
  SQL(500);

  private final int rowsMax;

  WriteCall(int rowsMax) {
    this.rowsMax = rowsMax;
  }

  /** Returns the largest number of rows that a storm sends in one such call. */
  public int rowsMax() {
    return rowsMax;
  }

  /** Sends the rows in one request. SQL infers the type of a series that does not exist yet. */
  public void send(StormClient client, WriteBatch batch)
      throws IoTDBConnectionException, StatementExecutionException {
    Session session = client.session();
    switch (this) {
      case TABLET -> {
        if (batch.aligned()) {
          session.insertAlignedTablet(tablet(batch), true);
        } else {
          session.insertTablet(tablet(batch), true);
        }
      }
      case TABLETS -> {
        if (batch.aligned()) {
          session.insertAlignedTablets(Map.of(batch.device(), tablet(batch)), true);
        } else {
          session.insertTablets(Map.of(batch.device(), tablet(batch)), true);
        }
      }
      case RECORDS, DEVICE_RECORDS -> sendRecords(session, batch);
      case RECORD -> {
        long timeMs = batch.times().fromMs();
        List<Object> values = values(batch, timeMs);
        if (batch.aligned()) {
          session.insertAlignedRecord(
              batch.device(), batch.stored(timeMs), names(batch), types(batch), values);
        } else {
          session.insertRecord(
              batch.device(), batch.stored(timeMs), names(batch), types(batch), values);
        }
      }
      case SQL -> client.execute(sql(batch));
    }
  }

  private void sendRecords(Session session, WriteBatch batch)
      throws IoTDBConnectionException, StatementExecutionException {
    List<Long> times = new ArrayList<>(times(batch).boxed().toList());
    if (this == RECORDS) {
      Collections.reverse(times);
    }
    List<String> devices = Collections.nCopies(times.size(), batch.device());
    List<List<String>> names = Collections.nCopies(times.size(), names(batch));
    List<List<TSDataType>> types = Collections.nCopies(times.size(), types(batch));
    List<List<Object>> values = times.stream().map(timeMs -> values(batch, timeMs)).toList();
    times.replaceAll(batch::stored);
    if (this == RECORDS && batch.aligned()) {
      session.insertAlignedRecords(devices, times, names, types, values);
    } else if (this == RECORDS) {
      session.insertRecords(devices, times, names, types, values);
    } else if (batch.aligned()) {
      session.insertAlignedRecordsOfOneDevice(batch.device(), times, names, types, values, true);
    } else {
      session.insertRecordsOfOneDevice(batch.device(), times, names, types, values, true);
    }
  }

  static Tablet tablet(WriteBatch batch) {
    List<IMeasurementSchema> schemas = new ArrayList<>();
    for (WriteBatch.Column column : batch.columns()) {
      schemas.add(new MeasurementSchema(column.measurement(), column.version().type()));
    }
    Tablet tablet = new Tablet(batch.device(), schemas, batch.times().count());
    for (int row = 0; row < batch.times().count(); row++) {
      long timeMs = batch.times().fromMs() + row;
      tablet.addTimestamp(row, batch.stored(timeMs));
      for (WriteBatch.Column column : batch.columns()) {
        Object value = column.version().valueAt(timeMs);
        tablet.addValue(
            column.measurement(),
            row,
            value instanceof String text ? new Binary(text, StandardCharsets.UTF_8) : value);
      }
    }
    return tablet;
  }

  private static String sql(WriteBatch batch) {
    String rows =
        times(batch)
            .mapToObj(
                timeMs ->
                    values(batch, timeMs).stream()
                        .map(value -> value instanceof String ? "'" + value + "'" : "" + value)
                        .collect(Collectors.joining(",", "(" + batch.stored(timeMs) + ",", ")")))
            .collect(Collectors.joining(","));
    String columns = "(time," + String.join(",", names(batch)) + ")";
    String aligned = batch.aligned() ? " ALIGNED" : "";
    return "INSERT INTO " + batch.device() + columns + aligned + " VALUES " + rows;
  }

  private static LongStream times(WriteBatch batch) {
    return LongStream.range(batch.times().fromMs(), batch.times().toMs());
  }

  private static List<String> names(WriteBatch batch) {
    return batch.columns().stream().map(WriteBatch.Column::measurement).toList();
  }

  private static List<TSDataType> types(WriteBatch batch) {
    return batch.columns().stream().map(column -> column.version().type()).toList();
  }

  private static List<Object> values(WriteBatch batch, long timeMs) {
    return batch.columns().stream().map(column -> column.version().valueAt(timeMs)).toList();
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
