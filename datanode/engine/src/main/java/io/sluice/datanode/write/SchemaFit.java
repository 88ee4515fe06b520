package io.sluice.datanode.write;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.value.Conversions;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.point.WiderType;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.memtable.MalformedTabletException;
import io.sluice.storage.region.memtable.TabletColumns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * Adapts writes that a region has refused to its schema: takes over the device's alignment, widens
 * values to their series' type, and leaves out columns that cannot be stored. Expects the writes of
 * one call in order, since one may create the series that the next writes to. Not thread-safe.
 */
final class SchemaFit {
  private final SeriesTypes types;
  private final boolean createsSeries;
  private final Map<String, Device> devices = new HashMap<>();

  SchemaFit(SeriesTypes types) {
    this(types, true);
  }

  private SchemaFit(SeriesTypes types, boolean createsSeries) {
    this.types = types;
    this.createsSeries = createsSeries;
  }

  /** Returns a fit that also leaves out the columns whose series do not exist. */
  static SchemaFit toExistingSeries(SeriesTypes types) {
    return new SchemaFit(types, false);
  }

  private record Device(boolean aligned, Map<String, SeriesSpec> specs) {}

  /**
   * @param write null if no column is left
   */
  record Fitted<T>(T write, LeftOut leftOut) {}

  Fitted<LogEntry.Row> row(LogEntry.Row row) throws StatusException {
    Device device = device(row.device(), row.aligned());
    LeftOut leftOut = new LeftOut();
    List<SeriesSpec> columns = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (int i = 0; i < row.columns().size(); i++) {
      SeriesSpec column = column(row.device(), device, row.columns().get(i), leftOut);
      if (column != null) {
        Object value = row.values().get(i);
        boolean same = column.type() == row.columns().get(i).type();
        try {
          values.add(same ? value : WiderType.value(column.type(), value));
          columns.add(column);
        } catch (IllegalArgumentException e) {
          leaveOut(row.device(), column, value, leftOut);
        }
      }
    }
    LogEntry.Row rest =
        new LogEntry.Row(row.device(), device.aligned(), row.time(), columns, values);
    return new Fitted<>(columns.isEmpty() ? null : rest, leftOut);
  }

  Fitted<LogEntry.InsertTablet> tablet(LogEntry.InsertTablet tablet) throws StatusException {
    Device device = device(tablet.device(), tablet.aligned());
    LeftOut leftOut = new LeftOut();
    List<SeriesSpec> columns = new ArrayList<>();
    for (SeriesSpec column : tablet.columns()) {
      columns.add(column(tablet.device(), device, column, leftOut));
    }
    if (columns.stream().allMatch(Objects::isNull)) {
      return new Fitted<>(null, leftOut);
    }
    try {
      return new Fitted<>(
          TabletColumns.fitted(
              tablet,
              device.aligned(),
              columns,
              (column, value) -> leaveOut(tablet.device(), column, value, leftOut)),
          leftOut);
    } catch (MalformedTabletException e) {
      throw new StatusException(StatusCode.ILLEGAL_PARAMETER, e.getMessage(), e);
    }
  }

  private static void leaveOut(String device, SeriesSpec column, Object value, LeftOut leftOut) {
    SeriesKey series = new SeriesKey(device, column.measurement());
    leftOut.add(column.measurement(), LeftOut.inconvertible(series, column.type(), value));
  }

  private Device device(String name, boolean aligned) throws StatusException {
    Device device = devices.get(name);
    if (device == null) {
      SeriesTypes.Known known = types.all(name);
      device =
          new Device(
              known.specs().isEmpty() ? aligned : known.aligned(), new HashMap<>(known.specs()));
      devices.put(name, device);
    }
    return device;
  }

  /** The existing series' spec, or null if it cannot store the column's values. */
  private SeriesSpec column(String name, Device device, SeriesSpec sent, LeftOut leftOut) {
    if (!createsSeries && !device.specs().containsKey(sent.measurement())) {
      leftOut.add(sent.measurement(), "the series does not exist");
      return null;
    }
    SeriesSpec series = device.specs().putIfAbsent(sent.measurement(), sent);
    if (series == null || WiderType.takes(series.type(), sent.type())) {
      return series == null ? sent : series;
    }
    String path = LeftOut.name(new SeriesKey(name, sent.measurement()));
    leftOut.add(
        sent.measurement(),
        "data type of %s is not consistent, registered type %s, inserting type %s%s"
            .formatted(path, series.type(), sent.type(), advice(path, series.type(), sent.type())));
    return null;
  }

  private static String advice(String path, TSDataType registered, TSDataType sent) {
    return Stream.of(sent, TSDataType.DOUBLE)
        .filter(wider -> ExactConversion.widens(registered, wider) && WiderType.takes(wider, sent))
        .findFirst()
        .map(wider -> Conversions.advice(path, wider))
        .orElse("");
  }
}
