package io.sluice.datanode.internal.server;

import io.sluice.common.rpc.ClaimReq;
import io.sluice.common.rpc.ClaimResp;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.ElsewhereException;
import io.sluice.storage.region.entry.LogEntry;
import java.util.Map;

/** This node's part in keeping colliding points apart (ADR 126). Thread-safe. */
public interface PointClaims {
  /** Decides about the rows of the regions that this node leads. */
  ClaimResp claim(ClaimReq request) throws StatusException, ElsewhereException;

  /**
   * Notes the new tenures of some regions' leaders. Waits briefly for this node's writes that were
   * admitted in other tenures, and returns whether all have finished.
   */
  boolean beginTenures(Map<String, Long> tenures);

  /** Notes an entry that may have been applied. Call it before the entry is acknowledged. */
  void written(LogEntry entry);
}
