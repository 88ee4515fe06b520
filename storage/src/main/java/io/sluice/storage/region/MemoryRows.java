package io.sluice.storage.region;

import io.sluice.common.sync.Route;
import io.sluice.common.sync.rows.SeriesPoints;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * The rows of a region that are in memory, in the order of its log, for pipes that stream them (ADR
 * 58).
 *
 * <p>A file does not record the log indexes of its rows, so a pipe that has begun a range as rows
 * must finish it as rows. The pipe therefore holds the range, which keeps it in memory after its
 * flush while the node has memory to spare. A hold can begin only while the range is open, and it
 * guarantees that every position of the pipe inside the range covers all earlier rows. Thread-safe;
 * no method blocks.
 */
public interface MemoryRows {
  /**
   * A pipe that streams from this replica.
   *
   * @param term the Raft term in which the replica leads. A hold ends with the term, because
   *     another leader may send the range's files.
   */
  record Holder(long pipeNumber, long term) {}

  /**
   * The rows that a pipe wants next.
   *
   * @param after the pipe's position
   * @param upTo the highest index at which the slice may end
   * @param receivedTo the highest position that any region of the receiver has
   * @param points the slice ends at the first index at which it has this many
   * @param sent accepts the routes whose points the pipe sends
   */
  record Request(long after, long upTo, long receivedTo, int points, Predicate<Route> sent) {}

  /**
   * Everything that a pipe has to send between its position and {@code end}.
   *
   * @param points all of one route; empty if there is nothing to send
   * @param closed whether their range is closed, so that a later deletion may hide them
   * @param more whether the next slice is available already
   * @param farBehind whether so many points follow that files would deliver them sooner
   */
  record Slice(
      long end,
      Route route,
      List<SeriesPoints> points,
      boolean closed,
      boolean more,
      boolean farBehind) {}

  /** Returns the next slice and holds its range, or nothing if no rows come next. */
  Optional<Slice> next(Holder holder, Request request);

  /** Returns the start of the first closed range above the index that the pipe holds, if any. */
  OptionalLong nextHeldStart(long pipeNumber, long index);

  /**
   * Returns the rows of a file that were written after an index, if the pipe holds the file's
   * range.
   */
  Optional<RegionView.Memory> heldAfter(Holder holder, long index, SealedFile file);

  /**
   * Estimates the fraction of a file that {@link #heldAfter} returns, or returns 1 without a hold.
   */
  double shareAfter(Holder holder, long index, SealedFile file);

  /** Estimates the points after an index in the open range and in the closed ones that are held. */
  long pointsAfter(long index);

  /** Returns the latest timestamp in the open range, or Long.MIN_VALUE. */
  long newestMs();

  /** Holds the open range, which an earlier leader or process may have begun to stream. */
  void hold(Holder holder);

  /**
   * Ends the holds on ranges with rows in (after, end], which the pipe passes by sending a file.
   */
  void skip(long pipeNumber, long after, long end);

  /** Ends the holds on ranges that end at or before the index; on all for Long.MAX_VALUE. */
  void release(long pipeNumber, long index);

  /** Returns whether a pipe holds the open range and can stream it. */
  boolean held();

  /** Returns the number of rows of the open range after the index. */
  long rowsAfter(long index);

  /**
   * Returns whether the open range began with received rows that replaced rows of another route.
   */
  boolean overwrites();

  /** Returns the first timestamp of the write that follows an index, if that is in memory. */
  OptionalLong firstTimeAfter(long index);
}
