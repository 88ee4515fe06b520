package io.sluice.datanode.routing;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.RegionRequest;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.WriteId;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Calls one node that should lead a region, without retries; see {@link RegionAccess}. Calls block
 * for a limited time.
 */
public interface RegionCall {
  /** See {@link io.sluice.storage.region.replica.LocalRegion#propose(LogEntry, WriteId)}. */
  ApplyResult propose(LogEntry entry, WriteId write) throws ElsewhereException;

  ApplyResult flush() throws ElsewhereException;

  <T> T ask(RegionRequest<T> request) throws StatusException, ElsewhereException;

  RowBlocks scan(ScanRequest request) throws StatusException, ElsewhereException;

  void stage(Path file, String stagedName) throws StatusException, ElsewhereException;

  static StatusException notHere(UUID region) {
    return new StatusException(StatusCode.REGION_NOT_HERE, notHereText(region));
  }

  static String notHereText(UUID region) {
    return "Region " + region + " is not led by this DataNode";
  }
}
