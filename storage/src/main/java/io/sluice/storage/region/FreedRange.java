package io.sluice.storage.region;

import io.sluice.common.time.TimeRange;
import java.util.List;
import java.util.stream.Stream;

/**
 * Points that a region has removed from its files, and so cannot send again.
 *
 * @param after they were written, or sent as history, after this log index
 * @param last and up to this one
 * @param times contains their timestamps
 * @param pipes the numbers of the pipes that had delivered them
 * @param checkpointed whether the source checkpoints of all these pipes had passed them
 */
public record FreedRange(
    long after, long last, TimeRange times, List<Long> pipes, boolean checkpointed) {
  public FreedRange {
    pipes = pipes.stream().distinct().sorted().toList();
  }

  FreedRange joinedWith(FreedRange other) {
    return new FreedRange(
        Math.min(after, other.after),
        Math.max(last, other.last),
        times.span(other.times),
        Stream.concat(pipes.stream(), other.pipes.stream()).toList(),
        checkpointed && other.checkpointed);
  }
}
