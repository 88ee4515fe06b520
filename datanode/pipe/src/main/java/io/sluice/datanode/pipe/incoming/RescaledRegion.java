package io.sluice.datanode.pipe.incoming;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.StoredSeries;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.ForwardingRegion;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.FinerTimes;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A region that receives the converted timestamps of a coarser sender. It keeps values of the type
 * TIMESTAMP apart from plain numbers, which are not converted.
 */
public record RescaledRegion(RegionAccess region) implements ForwardingRegion {
  @Override
  public CompletableFuture<ApplyResult> propose(LogEntry entry) {
    if (entry instanceof LogEntry.Received received) {
      return region.propose(
          new LogEntry.Received(received.overlap(), /* rescaled= */ true, received.entry()));
    }
    try {
      if (entry instanceof LogEntry.SetDataType set) {
        Optional<String> objection =
            objection(new SeriesInfo(set.change().device(), false, set.change().spec()).stored());
        if (objection.isPresent()) {
          return CompletableFuture.completedFuture(
              new ApplyResult.Refused(StatusCode.METADATA_ERROR, objection.get()));
        }
      }
      return region.propose(entry);
    } catch (StatusException e) {
      return CompletableFuture.completedFuture(
          new ApplyResult.Unavailable(e.code(), e.getMessage()));
    }
  }

  /** Returns why the region's series cannot take the values of a sender's series. */
  public Optional<String> objection(StoredSeries sent) throws StatusException {
    return region.ask(new SeriesRequest(List.of(PathPattern.parse(sent.path())))).stream()
        .map(here -> here.spec().type())
        .filter(here -> FinerTimes.ambiguous(sent.type(), here))
        .findFirst()
        .map(
            here ->
                "%s has the type %s here and %s at the sender, whose timestamps have another precision"
                    .formatted(sent.path(), here, sent.type()));
  }
}
