package io.sluice.datanode.pipe.plan;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.BacklogOrder;
import io.sluice.storage.region.defer.Deferrals;
import io.sluice.storage.region.defer.Gap;
import io.sluice.storage.region.defer.PriorityClass;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.sync.sender.port.Pace;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Ranks gaps by the sink's present priorities, alike in all regions. The lowest number goes first.
 */
public final class Urgency {
  private Urgency() {}

  /** Returns the urgency of the next slice that a pipe wants to log, if there is one. */
  public static OptionalInt ofNextSlice(Deferrals deferrals, Pace pace) {
    return sendable(deferrals, Long.MAX_VALUE, pace).mapToInt(gap -> of(gap, pace)).min();
  }

  /**
   * Returns whether a receiver at this position may lack priority series because of a gap. A drop
   * is as urgent as they are, because a new database of the same name waits for it.
   */
  public static boolean owesPriorities(
      RegionImage image, long pipeNumber, long position, Pace pace, boolean canDivide) {
    return (image.dropped() && position < image.droppedIndex())
        || image.deferralsOf(pipeNumber).gaps().stream()
            .anyMatch(
                gap ->
                    !gap.isFinishedAt(position)
                        && (!isBulk(gap, pace)
                            || (canDivide && overtaking(gap, pace).isPresent())));
  }

  /**
   * Returns whether a dropped region can send no more points of a priority series, so that its
   * successor may send these series.
   */
  public static boolean hasFinishedPriorities(
      RegionImage image, long pipeNumber, long position, BacklogOrder order) {
    PriorityClass bulk = PriorityClass.bulk(order.priorities());
    long completeTo = image.deferralsOf(pipeNumber).completeTo(position);
    return image.dropped()
        && image
            .quarantine()
            .of(pipeNumber)
            .all()
            .noneMatch(
                one -> (one.held() || one.rejoinIndex() > completeTo) && !bulk.includes(one.key()))
        && !owesPriorities(
            image,
            pipeNumber,
            position,
            new Pace(order, /* bulkPaused= */ true, Pace.Lag.NONE),
            /* canDivide= */ true);
  }

  static Stream<Gap> sendable(Deferrals deferrals, long position, Pace pace) {
    return deferrals.gaps().stream()
        .filter(gap -> !gap.isFinishedAt(position) && !(pace.bulkPaused() && isBulk(gap, pace)));
  }

  /** Within a rank, fresh points go first. */
  static int of(Gap gap, Pace pace) {
    return 2 * gap.series().rankIn(pace.order().priorities()) + (gap.series().isFresh() ? 0 : 1);
  }

  /**
   * Returns a pattern whose series must not wait for the rest of a gap. History has no priority.
   */
  static Optional<PathPattern> overtaking(Gap gap, Pace pace) {
    return gap.history()
        ? Optional.empty()
        : gap.series().firstOvertaking(pace.order().priorities());
  }

  private static boolean isBulk(Gap gap, Pace pace) {
    List<PathPattern> priorities = pace.order().priorities();
    return gap.series().rankIn(priorities) == priorities.size();
  }
}
