package io.sluice.datanode.mqtt.outage;

import io.sluice.common.path.PathPattern;
import io.sluice.datanode.mqtt.payload.Payload;
import io.sluice.storage.point.SeriesKey;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Recognizes the usual will messages, which a broker delivers like any other message. */
final class Wills {
  private static final Set<String> STATUS_NAMES =
      Set.of("status", "state", "$state", "availability", "lwt", "connection");
  private static final Set<String> ABSENT = Set.of("offline", "lost", "disconnected");
  private static final Set<String> FLAG_NAMES = Set.of("online", "connected");

  private Wills() {}

  /** Returns the level whose device has gone, if the only value of a message says so. */
  static Optional<String> subjectOf(Payload message, SeriesKey series, Object value) {
    if (value instanceof Number || message.rowCount() > 1 || message.valueCount() > 1) {
      return Optional.empty();
    }
    String name = lowerCase(series.measurement());
    boolean absent =
        STATUS_NAMES.contains(name)
            ? ABSENT.contains(value.toString().toLowerCase(Locale.ROOT))
            : FLAG_NAMES.contains(name) && value.equals(false);
    if (!absent) {
      return Optional.empty();
    }
    // As for {"state":"offline"} on the topic pump/availability.
    List<String> nodes = PathPattern.split(series.device());
    boolean nested =
        nodes.size() > 2 && STATUS_NAMES.contains(lowerCase(nodes.get(nodes.size() - 1)));
    return Optional.of(
        nested ? String.join(".", nodes.subList(0, nodes.size() - 1)) : series.device());
  }

  private static String lowerCase(String node) {
    return PathPattern.nameOf(node).toLowerCase(Locale.ROOT);
  }
}
