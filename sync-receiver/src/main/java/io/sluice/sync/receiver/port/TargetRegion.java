package io.sluice.sync.receiver.port;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.SourceHistory;
import java.util.List;
import java.util.UUID;

/** A region that takes changesets, wherever its leader is. Calls may block. Thread-safe. */
public interface TargetRegion {
  UUID id();

  /** What the region's leader knows of {@code source}. */
  Memory recall(Source source) throws TargetUnavailableException;

  /** Position and checkpoint may be null: there is none. */
  record Memory(AppliedPosition applied, SourceCheckpoint checkpoint, SourceHistory history) {}

  /**
   * Writes a checkpoint if the region's one has {@code expectSession} (0: there is none).
   *
   * @return false when another session's is there; nothing was written
   */
  boolean writeCheckpoint(SourceCheckpoint checkpoint, long expectSession)
      throws TargetUnavailableException;

  /**
   * Writes a source's history on the same condition as {@link #writeCheckpoint}. A cluster that has
   * nodes older than version 0.3.0 stores nothing and returns true.
   */
  boolean writeHistory(Source source, SourceHistory history, long expectSession)
      throws TargetUnavailableException;

  /**
   * Removes the checkpoint of {@code source}, and leaves {@link AppliedPosition#dropped} as its
   * applied position, unless they are of a pipe above this number.
   */
  void forget(Source source, long pipeNumber) throws TargetUnavailableException;

  /**
   * Deletes the points that the source's cluster has sent to these series, by compare-and-set on
   * the applied position. Series that the region does not have are ignored.
   *
   * @return false if the position is neither {@code expect} nor {@code set}
   */
  boolean deleteSeries(
      Source source, AppliedPosition expect, AppliedPosition set, List<DeviceSeries> series)
      throws TargetUnavailableException;

  /**
   * Records that the sender has lost its log after an index. The default suits a region that
   * filters no repeats.
   */
  default void rewind(Source source, long keptTo) throws TargetUnavailableException {}

  /**
   * Records that the sender will not mix its rows up to an index with later ones. The default suits
   * a region that filters no repeats.
   *
   * @param settledTo Long.MAX_VALUE if the sender does not settle its rows
   */
  default void settle(Source source, long settledTo) throws TargetUnavailableException {}
}
