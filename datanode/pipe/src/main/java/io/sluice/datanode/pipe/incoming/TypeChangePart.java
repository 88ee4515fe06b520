package io.sluice.datanode.pipe.incoming;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.receiver.port.ChangesetPart;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.LoadOutcome;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A sender's change of a data type. The region makes the change if it can, and then moves the
 * position. Making it twice has no further effect.
 */
public record TypeChangePart(RegionAccess region, String device, SeriesSpec spec, Executor loaders)
    implements ChangesetPart {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  @Override
  public UUID target() {
    return region.id();
  }

  @Override
  public List<DeviceSeries> changedSeries() {
    return List.of(new DeviceSeries(device, List.of(spec.measurement())));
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
        new LogEntry.LoadDeletion(source, via, expect, set, Deletion.NONE),
        overlap,
        () -> {
          // A repeat must not undo what a client of this cluster has done since.
          if (overlap.filter(this::wasDelivered).isEmpty()) {
            change(via.then(source.clusterId()));
          }
        },
        loaders);
  }

  private boolean wasDelivered(Overlap overlap) {
    String path = new SeriesKey(device, spec.measurement()).path();
    return overlap.delivered().stream().anyMatch(coverage -> !coverage.times().apply(path).empty());
  }

  /** A refusal loses nothing: the sender's later points are converted or quarantined. */
  private void change(Route route) throws StatusException {
    ApplyResult result =
        region.propose(new LogEntry.SetDataType(new TypeChange(device, spec, route))).join();
    if (result instanceof ApplyResult.Unavailable unavailable) {
      throw new StatusException(unavailable.code(), unavailable.message());
    } else if (result instanceof ApplyResult.Refused refused) {
      LOG.info("A sender's change of a data type is skipped: {}", refused.message());
    }
  }

  /** Does nothing: there is no file to remove. */
  @Override
  public void close() {}
}
