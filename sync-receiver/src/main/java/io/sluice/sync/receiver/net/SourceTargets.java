package io.sluice.sync.receiver.net;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceHistory;
import io.sluice.sync.receiver.core.SourceState;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Reads and writes the state of one source in the regions of a database. Calls block.
 *
 * @param regions not empty; the first one stores the checkpoint and the history
 */
record SourceTargets(Source source, List<TargetRegion> regions) {
  SourceState read() throws TargetUnavailableException {
    // The checkpoint first: positions read later are at least as new as what it says of them.
    TargetRegion.Memory home = regions.get(0).recall(source);
    Map<UUID, AppliedPosition> positions = new HashMap<>();
    for (TargetRegion region : regions) {
      AppliedPosition applied = region.recall(source).applied();
      if (applied != null) {
        positions.put(region.id(), applied);
      }
    }
    return new SourceState(home.checkpoint(), home.history(), positions);
  }

  /** Returns false if another session has begun since {@code before} was read. */
  boolean write(SourceState before, SourceHistory history) throws TargetUnavailableException {
    return history.equals(before.history())
        || regions.get(0).writeHistory(source, history, before.session());
  }
}
