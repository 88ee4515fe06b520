package io.sluice.sync.sender.port;

import io.sluice.common.sync.RegionCompleteness;
import io.sluice.common.time.TimePrecision;
import java.util.List;
import java.util.UUID;

/** The regions that this node leads, and therefore ships. Thread-safe. */
public interface SourceRegions {
  /** The sending cluster. */
  UUID clusterId();

  /** Returns the unit of this cluster's timestamps. */
  default TimePrecision precision() {
    return TimePrecision.MILLISECOND;
  }

  /** Those led here now; they come and go while pipes run. */
  List<SourceRegion> led();

  /**
   * Returns the regions that are led here and have never been written. They have no feed, but a
   * receiver must know that nothing of them is missing. May block.
   */
  default List<RegionCompleteness> unused(long pipeNumber) {
    return List.of();
  }

  /** Adds a listener for as long as this object lives. */
  void listen(Listener listener);

  /** Called from any thread; must not block. */
  interface Listener {
    /** The answers of {@link SourceRegions#led} or {@link SourceRegion#shippedBy} have changed. */
    void ledChanged();

    /** A region's log grew, or a range of it became durable. */
    void advanced(UUID region);
  }
}
