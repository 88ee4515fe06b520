package io.sluice.datanode.statement;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.rights.Account;
import java.time.ZoneId;
import java.util.function.Consumer;

/**
 * The session for which a statement runs.
 *
 * @param account whose session it is
 * @param zone in which the session reads dates without a zone and is shown times
 * @param zoneChanges told when a batch sets the session's zone
 * @param lateFailures told when a write fails after its statement has returned
 * @param passwordSent false if the client has sent only the token of an earlier login
 * @param exports whether the series of a SELECT take their gaps along
 */
public record StatementContext(
    Account account,
    ZoneId zone,
    Consumer<ZoneId> zoneChanges,
    Consumer<StatusException> lateFailures,
    AuditLog audit,
    boolean passwordSent,
    boolean exports) {
  /** Creates the context of a statement that has no session. */
  public StatementContext(String user, ZoneId zone) {
    this(
        Account.named(user),
        zone,
        changed -> {},
        failure -> {},
        new AuditLog(user, "this node"),
        true,
        /* exports= */ false);
  }

  /** Changes the session's zone, and returns the context for the following statements. */
  StatementContext changeZone(ZoneId next) {
    zoneChanges.accept(next);
    return new StatementContext(
        account, next, zoneChanges, lateFailures, audit, passwordSent, exports);
  }

  /** Returns the name of the session's user. */
  public String user() {
    return account.name();
  }
}
