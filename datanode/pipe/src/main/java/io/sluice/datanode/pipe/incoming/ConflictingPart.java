package io.sluice.datanode.pipe.incoming;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.Source;
import io.sluice.sync.receiver.port.ChangesetPart;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.LoadOutcome;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The part of a changeset whose points a region cannot store. Loading it only reports that. */
record ConflictingPart(UUID target, List<SeriesConflict> conflicts) implements ChangesetPart {
  @Override
  public List<DeviceSeries> changedSeries() {
    return conflicts.stream()
        .map(one -> new DeviceSeries(one.device(), List.of(one.measurement())))
        .toList();
  }

  @Override
  public CompletableFuture<LoadOutcome> load(
      Source source,
      Route via,
      AppliedPosition expect,
      AppliedPosition set,
      Optional<Overlap> overlap) {
    return CompletableFuture.completedFuture(new LoadOutcome.Conflict(conflicts));
  }

  @Override
  public void close() {}
}
