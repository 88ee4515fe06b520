package io.sluice.sync.sender.iotdb;

import io.sluice.common.iotdb.IotdbNames;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.StoredSeries;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;

/**
 * Finds the series that conflict with IoTDB's schema. IoTDB itself would accept their files, and
 * then convert or hide their points. Not thread-safe.
 */
final class SchemaCheck {
  /** The series that IoTDB has with the same definition, or did not have. */
  private final Set<Definition> accepted = new HashSet<>();

  private record Definition(String device, String measurement, TSDataType type, boolean aligned) {
    static Definition of(StoredSeries series) {
      return new Definition(series.device(), series.measurement(), series.type(), series.aligned());
    }
  }

  /** Returns the conflicts among series with the receiver's paths. Asks only about new series. */
  List<SeriesConflict> conflicts(List<StoredSeries> series, IotdbSession session)
      throws IOException {
    Map<String, Definition> unknown = new HashMap<>();
    Set<String> devices = new HashSet<>();
    for (StoredSeries one : series) {
      Definition definition = Definition.of(one);
      if (!accepted.contains(definition)) {
        unknown.put(IotdbNames.path(one.path()), definition);
        devices.add(IotdbNames.path(one.device()));
      }
    }
    if (unknown.isEmpty()) {
      return List.of();
    }
    String ancestor = commonAncestor(devices);
    Map<String, String> types =
        lookUp(
            "SHOW TIMESERIES " + ancestor + ".**",
            "Timeseries",
            "DataType",
            unknown.keySet(),
            session);
    Map<String, String> alignments =
        lookUp("SHOW DEVICES " + ancestor, "Device", "IsAligned", devices, session);
    if (devices.size() > 1) {
      alignments.putAll(
          lookUp("SHOW DEVICES " + ancestor + ".**", "Device", "IsAligned", devices, session));
    }
    List<SeriesConflict> conflicts = new ArrayList<>();
    unknown.forEach(
        (path, one) ->
            reason(
                    one,
                    types.get(path),
                    alignments.get(IotdbNames.path(one.device())),
                    session.version())
                .ifPresentOrElse(
                    reason ->
                        conflicts.add(new SeriesConflict(one.device(), one.measurement(), reason)),
                    () -> accepted.add(one)));
    return List.copyOf(conflicts);
  }

  /** Makes the next check ask about every series, because IoTDB's schema may have changed. */
  void forget() {
    accepted.clear();
  }

  private static Map<String, String> lookUp(
      String sql, String keyColumn, String valueColumn, Set<String> keys, IotdbSession session)
      throws IOException {
    Map<String, String> values = new HashMap<>();
    session.query(
        sql,
        List.of(keyColumn, valueColumn),
        row -> {
          if (keys.contains(row.get(0))) {
            values.put(row.get(0), row.get(1));
          }
        });
    return values;
  }

  /** Compares a series with IoTDB's type and alignment, which are null if it has none. */
  private static Optional<String> reason(
      Definition series, String type, String aligned, IotdbVersion version) {
    if (!version.has(series.type())) {
      return Optional.of(
          "IoTDB "
              + version.text()
              + " lacks the type "
              + series.type()
              + ". Upgrade it to 1.3.3 or later");
    }
    if (type != null && !type.equals(series.type().name())) {
      return Optional.of("its type is " + series.type() + " here and " + type + " in IoTDB");
    }
    if (aligned != null && Boolean.parseBoolean(aligned) != series.aligned()) {
      return Optional.of(
          series.aligned()
              ? "its device is aligned here, but not in IoTDB"
              : "its device is aligned in IoTDB, but not here");
    }
    return Optional.empty();
  }

  private static String commonAncestor(Set<String> devices) {
    List<String> common = PathPattern.split(devices.iterator().next());
    for (String device : devices) {
      List<String> nodes = PathPattern.split(device);
      int length = 0;
      while (length < Math.min(common.size(), nodes.size())
          && common.get(length).equals(nodes.get(length))) {
        length++;
      }
      common = common.subList(0, length);
    }
    return String.join(".", common);
  }
}
