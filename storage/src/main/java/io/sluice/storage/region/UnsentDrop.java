package io.sluice.storage.region;

import io.sluice.common.time.TimeRange;
import java.util.List;
import java.util.stream.Stream;

/**
 * Files that were removed to make room, before pipes had sent all of them: {@code
 * sync_backlog_policy=drop_oldest}.
 *
 * @param pipes numbers of the pipes that had not sent them
 * @param after ranges that end above it went
 * @param last up to this one; not above {@code after} once that is done and a summary is left
 * @param atMs when, epoch milliseconds
 * @param bytes of unsent files; 0 when all had been sent
 * @param series how many series had points in these
 * @param times of the removed points; version 0.2.0 gives only those of unsent files
 */
public record UnsentDrop(
    List<Long> pipes, long after, long last, long atMs, long bytes, int series, TimeRange times) {
  public UnsentDrop {
    pipes = List.copyOf(pipes);
  }

  /**
   * Returns whether a replica removes this file. Under an earlier version it may have merged older
   * files into the first one, unlike the leader. The result stays if it has other times than those.
   */
  public boolean removes(SealedFile file) {
    return after < file.end()
        && file.end() <= last
        && (after <= file.start() || times.empty() || times.contains(file.times()));
  }

  /** Whether this pipe had not sent all of them. */
  public boolean concerns(long pipe) {
    return bytes > 0 && pipes.contains(pipe);
  }

  /** Sums up this drop and a later one. */
  public UnsentDrop summedUp(UnsentDrop later) {
    List<Long> both =
        Stream.concat(pipes.stream(), later.pipes.stream()).distinct().sorted().toList();
    return new UnsentDrop(
        both,
        later.last,
        later.last,
        later.atMs,
        bytes + later.bytes,
        Math.max(series, later.series),
        unsentTimes().span(later.unsentTimes()));
  }

  private TimeRange unsentTimes() {
    return bytes > 0 ? times : TimeRange.NONE;
  }
}
