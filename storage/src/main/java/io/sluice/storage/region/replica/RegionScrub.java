package io.sluice.storage.region.replica;

import io.sluice.common.status.StatusException;
import io.sluice.storage.region.scrub.ScrubReport;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/**
 * Compares every byte of this node's sealed files with their checksums, and repairs corrupt files
 * from other replicas. Thread-safe.
 */
public interface RegionScrub {
  /**
   * The progress of a scrub.
   *
   * @param bytes checked so far
   * @param reports of the replicas that are done
   */
  record Progress(boolean done, long bytes, List<ScrubReport> reports) {}

  /**
   * Begins to check the replicas of these regions, without a limit of speed. Regions that are not
   * on this node are skipped.
   *
   * @return the scrub's id for {@link #await}
   * @throws StatusException when as many scrubs are under way as may be
   */
  long begin(Collection<UUID> regions) throws StatusException;

  /**
   * Waits for a scrub's end, at most {@code waitMs}. A scrub that nobody asks for in two minutes is
   * dropped; one that was answered as done is forgotten.
   *
   * @throws StatusException when there is no such scrub
   */
  Progress await(long scrub, long waitMs) throws StatusException;
}
