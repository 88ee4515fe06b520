package io.sluice.datanode.statement;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.rights.Account;
import io.sluice.storage.read.QueryMemory;
import java.time.ZoneId;
import java.util.function.Consumer;

/**
 * The session for which a statement runs.
 *
 * @param account whose session it is
 * @param zone in which the session reads dates without a zone and is shown times
 * @param zoneChanges told when a batch sets the session's zone
 * @param memory from which the call reserves memory for a query; released by the caller
 * @param lateFailures told when a write fails after its statement has returned
 */
public record StatementContext(
    Account account,
    ZoneId zone,
    Consumer<ZoneId> zoneChanges,
    QueryMemory.Share memory,
    Consumer<StatusException> lateFailures,
    AuditLog audit) {
  /** Without a limit of memory. */
  public StatementContext(String user, ZoneId zone) {
    this(
        Account.named(user),
        zone,
        changed -> {},
        QueryMemory.unlimited(),
        failure -> {},
        new AuditLog(user, "this node"));
  }

  /** Changes the session's zone, and returns the context for the following statements. */
  StatementContext changeZone(ZoneId next) {
    zoneChanges.accept(next);
    return new StatementContext(account, next, zoneChanges, memory, lateFailures, audit);
  }

  /** Returns the name of the session's user. */
  public String user() {
    return account.name();
  }
}
