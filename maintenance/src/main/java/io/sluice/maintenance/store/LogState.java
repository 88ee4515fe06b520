package io.sluice.maintenance.store;

import io.sluice.common.raft.log.LiveLog.Position;
import java.util.Comparator;
import java.util.List;

/**
 * What one node's copy of a Raft log says about the log.
 *
 * @param end the position of the last entry
 * @param votedFor the node for which this one voted in the term of that entry, or {@link
 *     NodeBackup#NO_NODE}
 * @param members the IDs of the log's members; empty if the log has not recorded them yet
 */
public record LogState(Position end, int votedFor, List<Integer> members) {
  /** Raft's order: the greater of two logs is more up to date. */
  static final Comparator<LogState> UP_TO_DATE =
      Comparator.<LogState>comparingLong(log -> log.end().term())
          .thenComparingLong(log -> log.end().index());
}
