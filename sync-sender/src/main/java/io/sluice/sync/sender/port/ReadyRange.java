package io.sluice.sync.sender.port;

import io.sluice.common.sync.Route;
import io.sluice.common.sync.frame.Frame;
import java.util.Optional;
import java.util.OptionalLong;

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
 * @param writtenAfter present if the content is older than the range; see {@link
 *     Frame.WrittenAfter}
 */
public record ReadyRange(
    long start,
    long end,
    long cutBy,
    Route via,
    Optional<ChangesetFile> file,
    Optional<ReadyRows> rows,
    OptionalLong writtenAfter) {
  /** Creates a range whose content was written in it. */
  public ReadyRange(
      long start,
      long end,
      long cutBy,
      Route via,
      Optional<ChangesetFile> file,
      Optional<ReadyRows> rows) {
    this(start, end, cutBy, via, file, rows, OptionalLong.empty());
  }

  /** Creates a range that is not sent from memory. */
  public ReadyRange(long start, long end, long cutBy, Route via, Optional<ChangesetFile> file) {
    this(start, end, cutBy, via, file, Optional.empty());
  }

  /** Returns whether no newer row was waiting. A slice of a gap is planned only then. */
  public boolean reachesNewestRows() {
    return rows.filter(ready -> !ready.more() || writtenAfter.isPresent()).isPresent();
  }
}
