package io.sluice.datanode.statement;

import io.sluice.storage.read.QueryMemory;
import java.time.ZoneId;

/**
 * The session for which a statement runs.
 *
 * @param user whose session it is
 * @param zone in which the session reads dates without a zone and is shown times
 * @param memory from which the call reserves memory for a query; released by the caller
 */
public record StatementContext(String user, ZoneId zone, QueryMemory.Share memory) {
  /** Without a limit of memory. */
  public StatementContext(String user, ZoneId zone) {
    this(user, zone, QueryMemory.unlimited());
  }
}
