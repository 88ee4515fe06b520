package io.sluice.datanode.statement.pipe;

import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.PipeDetail;
import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.datanode.request.PendingResendRequest;

/**
 * Rejects an ALTER PIPE that would stop a pipe between a repeated deletion and the rows that were
 * written after it, because the receiver would lose these rows (ADR 48).
 */
record NarrowingCheck(PipeRegions regions) {
  void require(String name, PipeSelection next) throws StatusException {
    PipeDetailsResp answer = regions.pipe(name);
    PipeInfo pipe = answer.getPipe();
    if (!pipe.isSyncDeletions() || pipe.getStatus() == PipeStatus.DROP) {
      return;
    }
    PipeScope scope = PipeScopeConverter.of(pipe);
    var request =
        new PendingResendRequest(
            pipe.getNumber(), scope.revision(), pipe.getStatus() == PipeStatus.RUNNING);
    for (PipeDetail detail : answer.getDetails()) {
      long position = detail.isSetFeed() ? detail.getFeed().getPosition() : 0;
      if (removesPoints(scope.selection(), next, detail.getDatabase())
          && position < regions.access(detail).ask(request)) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            ("Cannot remove series or times from pipe %s yet. The pipe repeats deletions in %s, and"
                    + " the receiver may not have the later rows again. Let the pipe run until"
                    + " SHOW PIPE %s DETAILS shows that it has caught up, and try again.")
                .formatted(name, detail.getDatabase(), name));
      }
    }
  }

  private static boolean removesPoints(PipeSelection now, PipeSelection next, String database) {
    return now.overlapsDatabase(database)
        && !(next.times().contains(now.times()) && next.includesSeriesOf(now, database));
  }
}
