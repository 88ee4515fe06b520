package io.sluice.datanode.statement;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.rights.Account;
import io.sluice.datanode.rights.CatalogRights;
import io.sluice.datanode.task.BackgroundTasks.Work;

/** Ends a background task when its user is dropped, like that user's sessions. Thread-safe. */
record TaskOwners(CatalogRights rights) {
  /** Returns work that fails at its next step once the account no longer exists. */
  Work bind(Account owner, Work work) {
    return progress ->
        work.run(
            done -> {
              if (!rights.exists(owner)) {
                throw new StatusException(
                    StatusCode.EXECUTE_ERROR,
                    "The task was stopped because user %s was dropped".formatted(owner.name()));
              }
              progress.report(done);
            });
  }
}
