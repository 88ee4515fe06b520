package io.sluice.datanode.mqtt.sparkplug;

import io.sluice.common.path.InvisibleCharacters;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeScale;
import io.sluice.common.value.Quality;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.mqtt.payload.Limits;
import io.sluice.datanode.mqtt.payload.MalformedPayloadException;
import io.sluice.datanode.mqtt.payload.Payload;
import io.sluice.datanode.mqtt.sparkplug.core.Point;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.write.collision.Origin;
import io.sluice.datanode.write.collision.SentRow;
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
  private final List<Origin> origins = new ArrayList<>();
  private final Map<Key, Open> open = new HashMap<>();
  private final Map<String, String> devices = new HashMap<>();

  private final String edgeNode;
  private final Map<Long, Origin.Place> places;
  private final TimeScale scale;

  /** {@code source} tells apart the metrics that can get one path. */
  private record Key(String device, long time, String source) {}

  private record Open(TypedRow row, Set<String> names) {}

  private SparkplugRows(String edgeNode, Map<Long, Origin.Place> places, TimeScale scale) {
    this.places = places;
    this.edgeNode = edgeNode;
    this.scale = scale;
  }

  /**
   * Returns the rows below the path of the edge node.
   *
   * @param places by timestamp, except for those that the sender has named
   */
  static Payload of(
      String edgeNode,
      String nodePath,
      List<Point> points,
      Map<Long, Origin.Place> places,
      TimePrecision precision,
      String problem) {
    SparkplugRows rows = new SparkplugRows(edgeNode, places, TimeScale.fromMs(precision));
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
    return new Payload(rows.rows, List.of(), rows.sent(), cause);
  }

  private List<SentRow> sent() {
    List<SentRow> sent = new ArrayList<>(rows.size());
    for (TypedRow row : rows) {
      Origin origin = origins.get(sent.size());
      sent.add(SentRow.of(row.device(), row.time(), 0, row.measurements(), row.values(), origin));
    }
    return sent;
  }

  /** Returns the device of a point, with the name of its metric if the path omits a part of it. */
  private static String source(Point point) {
    String name = point.name();
    String metric =
        name.endsWith(Quality.SUFFIX)
            ? name.substring(0, name.length() - Quality.SUFFIX.length())
            : name;
    for (String level : metric.split("/", -1)) {
      if (level.isEmpty() || !InvisibleCharacters.removeFrom(level).equals(level)) {
        return point.device() + "/" + metric;
      }
    }
    return point.device();
  }

  /** The node's own marks are meant to replace earlier ones. */
  private static boolean isMark(Point point) {
    return point.name().endsWith(Quality.SUFFIX) || point.name().equals(Quality.ONLINE);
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
    Key key = new Key(device, point.time(), source(point));
    Open row = open.get(key);
    // A row cannot have two values of one series.
    if (row == null || row.names().contains(measurement)) {
      long topic = Origin.hash(edgeNode + "/" + key.source());
      Origin.Place place =
          row != null && isMark(point)
              ? Origin.Place.NAMED
              : places.getOrDefault(point.time(), Origin.Place.NAMED);
      origins.add(new Origin(place, 0, topic, /* distinct= */ row != null && !isMark(point)));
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
