package io.sluice.storage.region.compact;

import java.util.Set;

/**
 * How far a pipe has shipped a region, as far as this node knows: it may be further, never less
 * far.
 *
 * @param position log index up to which everything is at the receiver; 0 as long as it has not said
 * @param begunTo end of the last range whose transfer has begun; at or above the position
 * @param deletions whether the pipe sends deletions; if not, deleted points must stay in files that
 *     it has not sent
 * @param deliveredTo files that end above this index must not expire; it is below the position
 *     while the pipe has skipped points that it is to send later
 * @param unmerged ends of files that must not be merged, because the pipe needs to compare them
 *     with the points that they overwrite
 */
public record PipeFloor(
    long position, long begunTo, boolean deletions, long deliveredTo, Set<Long> unmerged) {
  /** Creates the floor of a pipe that has skipped nothing. */
  public PipeFloor(long position, long begunTo, boolean deletions) {
    this(position, begunTo, deletions, position, Set.of());
  }
}
