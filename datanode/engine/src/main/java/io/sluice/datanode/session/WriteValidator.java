package io.sluice.datanode.session;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.datanode.write.DefaultStorage;
import io.sluice.datanode.write.UntypedRow;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.LogEntry;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.tsfile.enums.TSDataType;

/**
 * Validates the names and types of writes, converts names to the schema's notation, and adds the
 * default encoding and compression for new series. Not thread-safe.
 */
final class WriteValidator {
  private final DefaultStorage storage;
  private final Supplier<ZoneId> zone;
  private String lastSent;
  private String lastDevice;

  WriteValidator(DefaultStorage storage, Supplier<ZoneId> zone) {
    this.zone = zone;
    this.storage = storage;
  }

  LogEntry.Row validate(TypedRow row) throws StatusException {
    List<String> measurements = measurements(row.measurements(), row.values().size(), "values");
    List<SeriesSpec> columns = new ArrayList<>(measurements.size());
    List<Object> values = new ArrayList<>(measurements.size());
    for (int i = 0; i < measurements.size(); i++) {
      Object value = row.values().get(i);
      if (value != null) {
        columns.add(spec(measurements.get(i), row.types().get(i)));
        values.add(value);
      }
    }
    return new LogEntry.Row(device(row.device()), row.aligned(), row.time(), columns, values);
  }

  UntypedRow validate(TextRow row) throws StatusException {
    List<String> measurements = measurements(row.measurements(), row.values().size(), "values");
    return UntypedRow.ofTexts(
        device(row.device()), row.aligned(), row.time(), measurements, row.values(), zone.get());
  }

  LogEntry.InsertTablet validate(Tablet tablet) throws StatusException {
    List<String> measurements = measurements(tablet.measurements(), tablet.types().size(), "types");
    if (measurements.isEmpty()) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER, "a tablet needs at least one measurement");
    }
    List<SeriesSpec> columns = new ArrayList<>(measurements.size());
    for (int i = 0; i < measurements.size(); i++) {
      columns.add(spec(measurements.get(i), tablet.types().get(i)));
    }
    return new LogEntry.InsertTablet(
        device(tablet.device()),
        tablet.aligned(),
        columns,
        tablet.rows(),
        tablet.layout(),
        tablet.times().slice(),
        tablet.values().slice());
  }

  /** Rows of one device share one copy of its path, which may be much longer than they are. */
  private String device(String sent) throws StatusException {
    if (sent == null || !sent.equals(lastSent)) {
      String device = LegalPath.of(sent);
      lastDevice = device.equals(sent) ? sent : device;
      lastSent = sent;
    }
    return lastDevice;
  }

  /** Normalizes the names, after which two different spellings may be duplicates. */
  private static List<String> measurements(List<String> names, int count, String counted)
      throws StatusException {
    if (names.size() != count) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER,
          names.size() + " measurements with " + count + " " + counted);
    }
    Set<String> normalized = new LinkedHashSet<>();
    for (String name : names) {
      if (!normalized.add(LegalPath.measurement(name))) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR, "Insertion contains duplicated measurement: " + name);
      }
    }
    return List.copyOf(normalized);
  }

  private SeriesSpec spec(String measurement, TSDataType type) throws StatusException {
    if (!storage.stores(type)) {
      throw new StatusException(StatusCode.SEMANTIC_ERROR, "Unsupported datatype: " + type);
    }
    return storage.spec(measurement, type);
  }
}
