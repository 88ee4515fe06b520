package io.sluice.datanode.loopback;

import io.sluice.common.rpc.ClaimReq;
import io.sluice.common.rpc.ClaimResp;
import io.sluice.datanode.internal.server.PointClaims;
import io.sluice.storage.region.entry.LogEntry;
import java.util.Map;

/** The part of a node that has no engine. */
final class NoClaims implements PointClaims {
  @Override
  public ClaimResp claim(ClaimReq request) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean beginTenures(Map<String, Long> tenures) {
    return true;
  }

  @Override
  public void written(LogEntry entry) {}
}
