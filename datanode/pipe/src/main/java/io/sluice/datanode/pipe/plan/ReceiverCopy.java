package io.sluice.datanode.pipe.plan;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.common.value.Quality;
import io.sluice.storage.region.image.RegionImage;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Series and times of which a receiver keeps every point that its pipe has passed, except for
 * quarantined series.
 *
 * @param devices restricts the selection, if the receiver keeps other times of other devices
 */
record ReceiverCopy(PipeSelection selection, Optional<Set<String>> devices) {
  /** Returns what a pipe has sent, without what its receiver has expired or lost. */
  static Stream<ReceiverCopy> of(
      DeliveredPoints.Pipe pipe, RegionImage image, long nowMs, TimePrecision precision) {
    TimeSet sent =
        TimeSet.of(sentTimes(pipe, image))
            .minus(pipe.report().map(report -> report.holdings().lost()).orElse(TimeSet.EMPTY));
    List<PathPattern> freeable = freeable(pipe.scope().selection());
    return devicesByFirstKept(pipe, image, nowMs, precision).entrySet().stream()
        .flatMap(
            group ->
                sent.intersect(new TimeRange(group.getKey(), Long.MAX_VALUE)).ranges().stream()
                    .map(
                        times ->
                            new ReceiverCopy(
                                new PipeSelection(freeable, times), group.getValue())));
  }

  /**
   * An added {@code @online} or {@code @quality} stays. It also records the gaps of unselected
   * series.
   */
  private static List<PathPattern> freeable(PipeSelection selection) {
    return Stream.concat(
            selection.patterns().stream(),
            selection.gapPatterns().stream()
                .filter(
                    added -> !Set.of(Quality.ONLINE, Quality.SHARED).contains(added.lastNode())))
        .toList();
  }

  private static Map<Long, Optional<Set<String>>> devicesByFirstKept(
      DeliveredPoints.Pipe pipe, RegionImage image, long nowMs, TimePrecision precision) {
    if (pipe.report().isEmpty()) {
      return Map.of(Long.MIN_VALUE, Optional.empty());
    }
    ReceiverReport report = pipe.report().get();
    OptionalLong ofAll = report.firstKeptOfAll(nowMs, precision);
    if (ofAll.isPresent()) {
      return Map.of(ofAll.getAsLong(), Optional.empty());
    }
    Map<Long, Optional<Set<String>>> groups = new HashMap<>();
    for (String device : image.schema().keySet()) {
      groups
          .computeIfAbsent(
              report.firstKept(pipe.scope().prefix().map(device), nowMs, precision),
              first -> Optional.of(new HashSet<>()))
          .orElseThrow()
          .add(device);
    }
    return Collections.unmodifiableMap(groups);
  }

  /**
   * Omits the times that had expired at the pipe's creation, as long as a file of that history has
   * some.
   */
  static TimeRange sentTimes(DeliveredPoints.Pipe pipe, RegionImage image) {
    long first = pipe.baseline().firstUnexpiredTime();
    boolean hasSkipped =
        image.files().stream()
            .anyMatch(
                file ->
                    file.start() < pipe.baseline().certainIndex() && file.times().first() < first);
    return pipe.scope()
        .selection()
        .times()
        .intersect(new TimeRange(hasSkipped ? first : Long.MIN_VALUE, Long.MAX_VALUE));
  }

  boolean hasDevice(String device) {
    return devices.map(some -> some.contains(device)).orElse(true);
  }

  /** Returns whether this has all points of another copy; false if unsure. */
  boolean includes(ReceiverCopy other, String database) {
    return devices.isEmpty() && selection.includesPointsOf(other.selection, database);
  }
}
