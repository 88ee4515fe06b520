package io.sluice.datanode.routing;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.RegionRequest;
import io.sluice.storage.read.NoRows;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import java.util.function.LongSupplier;

/**
 * A region of a database with a TTL, whose reads leave out expired points.
 *
 * @param firstTimeMs the first time stamp that has not expired
 */
record UnexpiredRegion(RegionAccess region, LongSupplier firstTimeMs) implements ForwardingRegion {
  @Override
  public <T> T ask(RegionRequest<T> request) throws StatusException {
    return region.ask(request.unexpired(firstTimeMs.getAsLong()));
  }

  @Override
  public RowBlocks scan(ScanRequest request) throws StatusException {
    ScanRequest unexpired = request.from(firstTimeMs.getAsLong());
    return unexpired.times().empty() ? NoRows.INSTANCE : region.scan(unexpired);
  }
}
