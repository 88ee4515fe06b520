package io.sluice.datanode.mqtt.sparkplug;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeScale;
import io.sluice.common.value.Quality;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.mqtt.payload.Limits;
import io.sluice.datanode.mqtt.payload.MalformedPayloadException;
import io.sluice.datanode.mqtt.payload.Payload;
import io.sluice.datanode.mqtt.sparkplug.core.Point;
import io.sluice.datanode.session.TypedRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;

/** Groups the points of an edge node into rows. */
public final class SparkplugRows {
  private final List<TypedRow> rows = new ArrayList<>();
  private final Map<Key, Open> open = new HashMap<>();
  private final Map<String, String> devices = new HashMap<>();

  private final TimeScale scale;

  private record Key(String device, long time) {}

  private record Open(TypedRow row, Set<String> names) {}

  private SparkplugRows(TimeScale scale) {
    this.scale = scale;
  }

  /** Returns the rows below the path of the edge node. */
  static Payload of(String nodePath, List<Point> points, TimePrecision precision, String problem) {
    SparkplugRows rows = new SparkplugRows(TimeScale.fromMs(precision));
    String cause = problem;
    String rejected = null;
    for (Point point : points) {
      try {
        if (!point.name().equals(rejected)) {
          rows.add(nodePath, point);
        }
        rejected = null;
      } catch (MalformedPayloadException e) {
        rejected = point.name() + Quality.SUFFIX;
        cause = marksEnd(point) ? cause : e.getMessage();
      }
    }
    return new Payload(rows.rows, List.of(), cause);
  }

  /** A metric without a valid path has stored nothing, so the mark of its end is not needed. */
  private static boolean marksEnd(Point point) {
    return point.name().endsWith(Quality.SUFFIX) && point.value().equals(Quality.STALE);
  }

  private void add(String nodePath, Point point) throws MalformedPayloadException {
    Object value = value(point);
    StringBuilder path = new StringBuilder(nodePath);
    String measurement = null;
    for (String level : (point.device() + "/" + point.name()).split("/", -1)) {
      if (!level.isEmpty()) {
        if (measurement != null) {
          path.append('.').append(measurement);
        }
        measurement = LinePaths.node(level);
      }
    }
    String device = devices.computeIfAbsent(Limits.checkPath(path.toString()), first -> first);
    Key key = new Key(device, point.time());
    Open row = open.get(key);
    // A row cannot have two values of one series.
    if (row == null || row.names().contains(measurement)) {
      row =
          new Open(
              new TypedRow(
                  device,
                  false,
                  point.time(),
                  new ArrayList<>(2),
                  new ArrayList<>(2),
                  new ArrayList<>(2)),
              new HashSet<>(4));
      open.put(key, row);
      rows.add(row.row());
    }
    row.names().add(measurement);
    row.row().measurements().add(measurement);
    row.row().types().add(point.type());
    row.row().values().add(value);
  }

  private Object value(Point point) throws MalformedPayloadException {
    try {
      return point.type() == TSDataType.TIMESTAMP
          ? scale.toFine((Long) point.value())
          : point.value();
    } catch (ArithmeticException e) {
      throw new MalformedPayloadException(
          "the DateTime of %s is outside the range of %s"
              .formatted(point.name(), scale.fine().plural()));
    }
  }
}
