package io.sluice.datanode.pipe.incoming;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.receiver.port.ChangesetPart;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.LoadOutcome;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The part of a deletion for one region, which is proposed to its leader. */
public record DeletionPart(RegionAccess region, Deletion deletion, Executor loaders)
    implements ChangesetPart {
  @Override
  public UUID target() {
    return region.id();
  }

  @Override
  public List<DeviceSeries> changedSeries() {
    return deletion.devices().stream()
        .map(device -> new DeviceSeries(device.device(), device.measurements()))
        .toList();
  }

  @Override
  public CompletableFuture<LoadOutcome> load(
      Source source,
      Route via,
      AppliedPosition expect,
      AppliedPosition set,
      Optional<Overlap> overlap) {
    var entry = new LogEntry.LoadDeletion(source, via, expect, set, deletion);
    return PartLoad.of(region, entry, overlap, () -> {}, loaders);
  }

  /** Does nothing: there is no file to remove. */
  @Override
  public void close() {}
}
