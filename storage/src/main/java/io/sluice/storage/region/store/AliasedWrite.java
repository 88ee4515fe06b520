package io.sluice.storage.region.store;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.status.StatusCode;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult.Refused;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntry.InsertRows;
import io.sluice.storage.region.entry.LogEntry.Row;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.memtable.MalformedTabletException;
import io.sluice.storage.region.memtable.WrittenPoints;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Replaces aliases in a write by the series' own names. This is done while the entry is applied, so
 * that every replica resolves an alias in the same way.
 *
 * @param points as if the client had used the series' own names
 * @param refusal why it cannot be written, null when it can
 */
record AliasedWrite(List<WrittenPoints> points, Refused refusal) {

  /**
   * @param points the points of {@code entry}, with the names that it uses
   */
  static AliasedWrite of(
      LogEntry entry, List<WrittenPoints> points, PersistentMap<String, DeviceSchema> schema)
      throws MalformedTabletException {
    List<WrittenPoints> renamed = null;
    DeviceSchema device = null;
    for (int i = 0; i < points.size(); i++) {
      WrittenPoints one = points.get(i);
      if (device == null || !device.device().equals(one.device())) {
        device = schema.get(one.device());
      }
      SeriesSpec spec = named(device, one.spec());
      if (spec != one.spec()) {
        renamed = renamed == null ? new ArrayList<>(points) : renamed;
        renamed.set(i, new WrittenPoints(one.device(), one.aligned(), spec, one.run()));
      }
    }
    if (renamed == null) {
      return new AliasedWrite(points, null);
    }
    Set<SeriesKey> distinct = new HashSet<>();
    for (WrittenPoints one : renamed) {
      SeriesKey key = new SeriesKey(one.device(), one.spec().measurement());
      if (!distinct.add(key)) {
        return entry instanceof InsertRows rows
            ? ofRows(rows, schema)
            : new AliasedWrite(List.of(), duplicated(key.measurement()));
      }
    }
    return new AliasedWrite(renamed, null);
  }

  /**
   * Decodes rows again with the series' own names: if they use both names of a series in turn,
   * their order must be kept.
   */
  private static AliasedWrite ofRows(InsertRows insert, PersistentMap<String, DeviceSchema> schema)
      throws MalformedTabletException {
    List<Row> rows = new ArrayList<>(insert.rows().size());
    for (Row row : insert.rows()) {
      DeviceSchema device = schema.get(row.device());
      Set<String> distinct = new HashSet<>();
      List<SeriesSpec> columns = new ArrayList<>(row.columns().size());
      for (SeriesSpec column : row.columns()) {
        SeriesSpec spec = named(device, column);
        if (!distinct.add(spec.measurement())) {
          return new AliasedWrite(List.of(), duplicated(spec.measurement()));
        }
        columns.add(spec);
      }
      rows.add(new Row(row.device(), row.aligned(), row.time(), columns, row.values()));
    }
    return new AliasedWrite(WrittenPoints.of(new InsertRows(rows)), null);
  }

  private static SeriesSpec named(DeviceSchema device, SeriesSpec spec) {
    String measurement =
        device == null ? spec.measurement() : device.measurement(spec.measurement());
    return measurement.equals(spec.measurement())
        ? spec
        : new SeriesSpec(measurement, spec.type(), spec.encoding(), spec.compression());
  }

  private static Refused duplicated(String measurement) {
    return new Refused(
        StatusCode.SEMANTIC_ERROR, "Insertion contains duplicated measurement: " + measurement);
  }
}
