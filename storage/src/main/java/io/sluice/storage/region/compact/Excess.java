package io.sluice.storage.region.compact;

import java.util.List;
import java.util.stream.Stream;

/**
 * Files that a region may remove because its pipes have too much to send.
 *
 * @param pipes numbers of the pipes that ship the region
 * @param after files that end behind this log index may be removed
 * @param sentTo those that end behind this one have not been sent by all pipes
 * @param bytes to be freed, roughly
 * @param expiredOnly whether only files whose points have all expired may be removed
 */
public record Excess(List<Long> pipes, long after, long sentTo, long bytes, boolean expiredOnly) {
  /**
   * Combines the excesses of two pipes: the bytes count once, and what the slower one has not sent
   * is unsent.
   */
  public Excess and(Excess other) {
    return new Excess(
        Stream.concat(pipes.stream(), other.pipes.stream()).sorted().toList(),
        Math.min(after, other.after),
        Math.min(sentTo, other.sentTo),
        Math.max(bytes, other.bytes),
        expiredOnly && other.expiredOnly);
  }
}
