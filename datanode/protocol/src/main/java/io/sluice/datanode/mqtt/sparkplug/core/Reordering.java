package io.sluice.datanode.mqtt.sparkplug.core;

import io.sluice.common.value.Quality;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Puts the messages of an edge node into their order. A message that comes too early is treated as
 * if those before it were lost, which is safe at a crash. If they arrive in time, all are applied
 * again to the state before the gap.
 */
public final class Reordering {
  /** How long a rebirth request waits for a missing message, as the specification suggests. */
  static final long WAIT_MS = 2_000;

  /** Far below the 256 numbers, so that those of another session rarely fit. */
  static final int DISTANCE_MAX = 64;

  private Reordering() {}

  /** A message as it has arrived. */
  public record Received(
      SparkplugTopic topic, SparkplugPayload payload, Transition.Circumstances circumstances) {
    private int distanceFrom(int seq) {
      return Math.floorMod(payload.seq() - seq, Transition.SEQ_COUNT);
    }

    boolean isOfNode(SparkplugTopic.Kind kind) {
      return topic.kind() == kind && topic.device().isEmpty();
    }
  }

  /**
   * The messages that have come too early.
   *
   * @param stored the points that they have produced
   * @param notice for the log if the gap stays open; or null
   */
  public record Gap(EdgeNode before, List<Received> early, List<Point> stored, String notice) {
    boolean isOpen(long nowMs) {
      return early.stream().allMatch(one -> nowMs - one.circumstances().nowMs() < WAIT_MS);
    }

    long heapBytes() {
      return 2
          * early.stream()
              .flatMap(one -> one.payload().metrics().stream())
              .mapToLong(Metric::heapBytes)
              .sum();
    }

    private boolean isShortenedBy(Received message) {
      // The numbers do not tell on which side of such a birth a value was sent.
      if (movesAliases(message) || early.stream().anyMatch(this::movesAliases)) {
        return false;
      }
      if (message.isOfNode(SparkplugTopic.Kind.BIRTH)) {
        // The timestamps tell a birth that was overtaken from the one after a lost birth.
        long sentMs = message.payload().timeMs();
        return sentMs != Metric.NO_TIME
            && allFollow(message)
            && early.stream()
                .allMatch(
                    one ->
                        one.payload().timeMs() > sentMs
                            || (one.payload().timeMs() == sentMs
                                && one.topic().kind() == SparkplugTopic.Kind.BIRTH));
      }
      return !message.isOfNode(SparkplugTopic.Kind.DEATH)
          && before.position().precedes(message.payload().seq())
          && allFollow(message);
    }

    private boolean movesAliases(Received message) {
      return message.topic().kind() == SparkplugTopic.Kind.BIRTH
          && Birth.of(message.payload().metrics(), problem -> {})
              .contradicts(before.births().getOrDefault(message.topic().device(), Birth.UNKNOWN));
    }

    private boolean allFollow(Received message) {
      int seq = message.payload().seq();
      return seq >= 0
          && early.stream()
                  .map(one -> one.distanceFrom(seq))
                  .filter(distance -> distance > 0 && distance <= DISTANCE_MAX)
                  .distinct()
                  .count()
              == early.size();
    }
  }

  /** Returns the effect of a message. */
  public static Transition.Result apply(EdgeNode node, Received message) {
    Optional<Gap> open = node.gap().filter(gap -> gap.isOpen(message.circumstances().nowMs()));
    if (open.isPresent() && open.get().isShortenedBy(message)) {
      return replay(open.get(), message);
    }

    boolean overtakes =
        node.position().seq() < 0
            ? message.topic().kind() == SparkplugTopic.Kind.BIRTH
            : node.position().status() == EdgeNode.Status.SYNCHRONIZED
                && !node.position().precedes(message.payload().seq());
    boolean early =
        canWait(message)
            && open.map(gap -> gap.early().size() < DISTANCE_MAX)
                .orElse(overtakes && node.gap().isEmpty());
    Transition.Result result =
        Transition.of(node, message.topic(), message.payload(), message.circumstances(), early);
    if (!early) {
      return result;
    }
    Gap gap =
        open.orElseGet(
            () -> new Gap(node.with(Optional.empty()), List.of(), List.of(), result.notice()));

    var longer =
        new Gap(
            gap.before(),
            concat(gap.early(), List.of(message)),
            concat(gap.stored(), result.points()),
            gap.notice());
    return new Transition.Result(
        result.node().with(Optional.of(longer)),
        result.points(),
        result.unresolved(),
        result.problem(),
        result.unresolved() > 0 ? result.notice() : null);
  }

  private static boolean canWait(Received message) {
    return message.payload().seq() >= 0
        && !message.circumstances().full()
        && !message.isOfNode(SparkplugTopic.Kind.BIRTH)
        && !message.isOfNode(SparkplugTopic.Kind.DEATH);
  }

  private static Transition.Result replay(Gap gap, Received missing) {
    Transition.Result first = apply(gap.before(), missing);
    EdgeNode node = first.node();
    List<Point> points = new ArrayList<>(first.points());
    int unresolved = first.unresolved();
    String problem = first.problem();
    String notice = first.notice();
    for (Received early :
        gap.early().stream()
            .sorted(Comparator.comparingInt(one -> one.distanceFrom(missing.payload().seq())))
            .toList()) {
      Transition.Result next = apply(node, early);
      node = next.node();
      points.addAll(next.points());
      unresolved += next.unresolved();
      problem = problem == null ? next.problem() : problem;
      notice = notice == null ? next.notice() : notice;
    }
    return new Transition.Result(
        node, newPoints(points, gap, missing), unresolved, problem, notice);
  }

  /**
   * Births and deaths have their times of arrival, so the last state of each device needs a new
   * one.
   */
  private static List<Point> newPoints(List<Point> points, Gap gap, Received missing) {
    Set<Point> stored = new HashSet<>(gap.stored());
    List<Point> values = new ArrayList<>();
    Map<String, Point> states = new TreeMap<>();
    for (Point point : points) {
      if (point.name().equals(Quality.ONLINE)) {
        states.put(
            point.device(),
            new Point(
                point.device(),
                point.name(),
                missing.circumstances().arrival().getAsLong(),
                point.type(),
                point.value()));
      } else if (!stored.contains(point)) {
        values.add(point);
      }
    }
    return concat(values, states.values());
  }

  private static <T> List<T> concat(List<T> first, Collection<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
