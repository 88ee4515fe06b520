package io.sluice.datanode.verify;

import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.point.SeriesKey;
import java.util.List;

/**
 * The result of comparing one region with its pipe's receiver.
 *
 * @param differences by device and time
 * @param devices number of compared devices
 * @param rows number of compared local rows
 * @param exchangedBytes size of all requests and responses
 * @param receiver {@code host:port}
 * @param leftOut quarantined series, which were not compared
 * @param exact false when so much differs that not all of it was compared row by row
 * @param corruptFiles the receiver's corrupt files with rows of this pipe; these rows count as
 *     missing
 * @param unsettled runs of rows that differed, but kept changing here during the comparison
 * @param firstShownTime earlier rows have expired here and were not compared; Long.MIN_VALUE if the
 *     database has no TTL
 * @param ttlVaries whether some devices have a longer TTL, and were compared from an earlier time
 * @param inheritedDevices of these, the receiver has older rows that were not compared
 */
public record RegionReport(
    List<RowDifference> differences,
    long devices,
    long rows,
    long exchangedBytes,
    String receiver,
    List<SeriesKey> leftOut,
    boolean exact,
    int corruptFiles,
    int unsettled,
    long firstShownTime,
    boolean ttlVaries,
    ReceiverExpiry receiverExpiry,
    int inheritedDevices,
    Limits limits) {
  /**
   * What else limits the meaning of "equal".
   *
   * @param times what the statement and the pipe's selection have asked for
   * @param freed times of which the sender has removed files
   * @param lost the times of the pipe's recorded losses
   * @param inheritedBefore the older rows of the inherited devices precede this time
   */
  public record Limits(TimeRange times, TimeSet freed, TimeSet lost, long inheritedBefore) {}

  /** Returns the times at which the receiver can lack rows without a difference being found. */
  public TimeSet uncompared() {
    return TimeSet.of(
            TimeRange.before(limits.times.first()),
            TimeRange.after(limits.times.last()),
            TimeRange.before(firstShownTime),
            TimeRange.before(receiverExpiry.firstShownTime()))
        .union(limits.freed);
  }

  public RegionReport {
    differences = List.copyOf(differences);
    leftOut = List.copyOf(leftOut);
  }

  /** Whether everything was compared and nothing differs. */
  public boolean equal() {
    return differences.isEmpty() && leftOut.isEmpty() && corruptFiles == 0 && unsettled == 0;
  }
}
