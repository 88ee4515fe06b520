package io.sluice.datanode.mqtt.sparkplug.core;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.value.Quality;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.tsfile.enums.TSDataType;

/**
 * Records in {@code @online} the time in which messages of an edge node were lost, as in a power
 * cut of the host. Otherwise its values would seem to hold through that time.
 *
 * @param justConnected whether the message may have waited in the broker for the host
 * @param arrival returns the timestamp of the message's arrival
 */
public record Absence(TimePrecision precision, boolean justConnected, LongSupplier arrival) {
  /** Stands for a time that is not known. */
  public static final long NEVER = Long.MIN_VALUE;

  /** A quick restart or a few lost messages do not make equipment offline. */
  static final long TOLERATED_MS = 60_000;

  /**
   * Completes the effect of a message, or of silence.
   *
   * @param message null for silence
   */
  public Transition.Result apply(
      EdgeNode before, Reordering.Received message, Transition.Result result) {
    List<Point> points = result.points();
    if (isInterrupted(before, message, points)
        && before.heardAt() < arrival.getAsLong() - precision.fromMs(TOLERATED_MS)) {
      points = withGap(before.heardAt() + 1, points);
    }
    long heardAt =
        points.stream()
            .filter(Absence::isOfNode)
            .mapToLong(Point::time)
            .max()
            .orElseGet(() -> Math.max(before.heardAt(), sentAt(message, result.points())));
    return new Transition.Result(
        result.node().heard(heardAt),
        points,
        result.unresolved(),
        result.problem(),
        result.notice());
  }

  private boolean isInterrupted(EdgeNode before, Reordering.Received message, List<Point> points) {
    EdgeNode.Position position = before.position();
    if (before.heardAt() == NEVER || position.status() == EdgeNode.Status.DEAD) {
      return false;
    } else if (message == null) {
      return points.stream().anyMatch(Absence::isOfNode);
    } else if (message.isOfNode(SparkplugTopic.Kind.DEATH)) {
      // A will has no time of its own, and that of an earlier session has no point.
      return justConnected && points.stream().anyMatch(Absence::isOfNode);
    } else if (message.isOfNode(SparkplugTopic.Kind.BIRTH)) {
      return position.seq() < 0 || position.bdSeq() != message.payload().bdSeq();
    }
    // A publisher without sequence numbers would otherwise be interrupted at each message.
    return message.payload().seq() < 0
        ? justConnected && position.seq() < 0
        : !position.precedes(message.payload().seq());
  }

  /** The gap ends now, unless the edge node is offline. */
  private List<Point> withGap(long start, List<Point> points) {
    List<Point> all = new ArrayList<>(List.of(online(start, false)));
    if (points.stream().noneMatch(Absence::isOfNode)) {
      all.add(online(arrival.getAsLong(), true));
    }
    all.addAll(points);
    return all;
  }

  private static Point online(long time, boolean value) {
    return new Point("", Quality.ONLINE, time, TSDataType.BOOLEAN, value);
  }

  private static boolean isOfNode(Point point) {
    return point.device().isEmpty() && point.name().equals(Quality.ONLINE);
  }

  /** The time of arrival would be too late for a message that has waited in the broker. */
  private long sentAt(Reordering.Received message, List<Point> points) {
    boolean isDated = message != null && message.payload().timeMs() != Metric.NO_TIME;
    return points.stream()
        .mapToLong(Point::time)
        .reduce(isDated ? precision.fromMs(message.payload().timeMs()) : NEVER, Math::max);
  }
}
