package io.sluice.datanode.write;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.sql.expression.Literal;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts the values of one call's untyped rows to the types of their series. It looks up each
 * device once. Not thread-safe.
 */
final class RowTyping {
  private final SeriesTypes types;
  private final DefaultStorage storage;
  private final InferredTypes inferred;
  private final TimePrecision precision;
  private final Map<String, Device> devices = new HashMap<>();

  private static final class Device {
    final Set<String> measurements = new HashSet<>();
    final Set<String> withValues = new HashSet<>();
    SeriesTypes.Known known;
    StatusException failure;
  }

  RowTyping(
      SeriesTypes types,
      DefaultStorage storage,
      InferredTypes inferred,
      TimePrecision precision,
      List<UntypedRow> rows) {
    this.precision = precision;
    this.types = types;
    this.storage = storage;
    this.inferred = inferred;
    for (UntypedRow row : rows) {
      Device device = devices.computeIfAbsent(row.device(), first -> new Device());
      for (int i = 0; i < row.measurements().size(); i++) {
        device.measurements.add(row.measurements().get(i));
        if (!(row.values().get(i) instanceof Literal.Null)) {
          device.withValues.add(row.measurements().get(i));
        }
      }
    }
  }

  /** The part of a row that can be written, and the rest. */
  record Typed(LogEntry.Row row, LeftOut leftOut) {}

  /** Makes the next row of a device look up its types again. */
  void forget(String device) {
    types.forget(device);
    devices.get(device).known = null;
  }

  Typed of(UntypedRow row) throws StatusException {
    SeriesTypes.Known known = known(row.device());
    List<SeriesSpec> columns = new ArrayList<>(row.values().size());
    List<Object> values = new ArrayList<>(row.values().size());
    LeftOut leftOut = new LeftOut();
    for (int i = 0; i < row.measurements().size(); i++) {
      SeriesKey series = new SeriesKey(row.device(), row.measurements().get(i));
      Literal literal = row.values().get(i);
      SeriesSpec spec = known.specs().get(series.measurement());
      try {
        if (hasValue(series, spec, literal)) {
          SeriesSpec column =
              spec == null ? storage.spec(series.measurement(), inferred.of(literal)) : spec;
          values.add(
              LiteralValue.as(
                  column.type(),
                  literal,
                  series,
                  row.zone() == null ? null : new TimeBase(row.zone(), precision)));
          columns.add(column);
        }
      } catch (StatusException e) {
        leftOut.add(series.measurement(), e.getMessage());
      }
    }
    boolean aligned = known.specs().isEmpty() ? row.aligned() : known.aligned();
    LogEntry.Row typed = new LogEntry.Row(row.device(), aligned, row.timeMs(), columns, values);
    return new Typed(typed, leftOut);
  }

  private SeriesTypes.Known known(String path) throws StatusException {
    Device device = devices.get(path);
    if (device.known == null && device.failure == null) {
      try {
        device.known = types.of(path, device.measurements);
      } catch (StatusException e) {
        device.failure = e;
      }
    }
    if (device.failure != null) {
      throw device.failure;
    }
    return device.known;
  }

  /** A null cannot create a series, because it has no type. */
  private boolean hasValue(SeriesKey series, SeriesSpec spec, Literal literal)
      throws StatusException {
    if (literal instanceof Literal.Untyped sent) {
      return spec == null || spec.type().isBinary() || !sent.text().equalsIgnoreCase("null");
    }
    if (spec == null && !devices.get(series.device()).withValues.contains(series.measurement())) {
      throw new StatusException(
          StatusCode.METADATA_ERROR,
          "Path ["
              + LeftOut.name(series)
              + "] does not exist, and its data type cannot be inferred from null");
    }
    return !(literal instanceof Literal.Null);
  }
}
