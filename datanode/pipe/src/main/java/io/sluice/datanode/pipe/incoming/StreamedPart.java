package io.sluice.datanode.pipe.incoming;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.receiver.port.ChangesetPart;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.LoadOutcome;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The streamed rows for one region, which are proposed to its leader as a LoadRows entry. */
public record StreamedPart(RegionAccess region, List<SeriesPoints> columns, Executor loaders)
    implements ChangesetPart {
  @Override
  public UUID target() {
    return region.id();
  }

  @Override
  public long points() {
    return columns.stream().mapToLong(SeriesPoints::count).sum();
  }

  @Override
  public List<DeviceSeries> changedSeries() {
    return TsFilePart.byDevice(
        columns.stream().map(column -> SeriesInfo.of(column.series())).toList());
  }

  @Override
  public CompletableFuture<LoadOutcome> load(
      Source source,
      Route via,
      AppliedPosition expect,
      AppliedPosition set,
      Optional<Overlap> overlap) {
    return PartLoad.of(
        region,
        new LogEntry.LoadRows(source, via, expect, set, columns),
        overlap,
        () -> {},
        loaders);
  }

  /** Does nothing: there is no file to remove. */
  @Override
  public void close() {}
}
