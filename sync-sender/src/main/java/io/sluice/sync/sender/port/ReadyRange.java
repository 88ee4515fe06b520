package io.sluice.sync.sender.port;

import io.sluice.common.sync.Coverage;
import io.sluice.common.sync.Route;
import java.util.Optional;

/**
 * A range of a region's log, ready to ship.
 *
 * @param start exclusive
 * @param end inclusive; ranges are ordered by it
 * @param cutBy the newest log entry, such as a deletion, that may have removed points from it; 0
 *     when it is as it was written
 * @param via the clusters that it had passed before it came to this one
 * @param file what to ship, empty when there is nothing in the range
 * @param rows present instead of a file if the range is sent from memory
 * @param written present if the content is older than the range
 * @param completes present if no point of this coverage up to the end remains to be sent afterwards
 */
public record ReadyRange(
    long start,
    long end,
    long cutBy,
    Route via,
    Optional<ChangesetFile> file,
    Optional<ReadyRows> rows,
    Optional<Written> written,
    Optional<Coverage> completes) {
  /** The content was written in the log range {@code (after, upTo]}. */
  public record Written(long after, long upTo) {}

  /** Creates a range whose content was written in it. */
  public ReadyRange(
      long start,
      long end,
      long cutBy,
      Route via,
      Optional<ChangesetFile> file,
      Optional<ReadyRows> rows) {
    this(start, end, cutBy, via, file, rows, Optional.empty(), Optional.empty());
  }

  /** Creates a range that is not sent from memory. */
  public ReadyRange(long start, long end, long cutBy, Route via, Optional<ChangesetFile> file) {
    this(start, end, cutBy, via, file, Optional.empty());
  }

  /** Returns whether no newer row was waiting. A slice of a gap is planned only then. */
  public boolean reachesNewestRows() {
    return rows.filter(ready -> !ready.more() || written.isPresent()).isPresent();
  }

  /** Returns whether it has content that was written in it. */
  public boolean hasNewPoints() {
    return written.isEmpty()
        && (file.isPresent() || rows.filter(ready -> !ready.batches().isEmpty()).isPresent());
  }
}
