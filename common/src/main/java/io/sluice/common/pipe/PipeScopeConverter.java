package io.sluice.common.pipe;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.CreatePipeReq;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeScopeInfo;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;

/** Converts a {@link PipeScope} to and from a start time and an optional {@link PipeScopeInfo}. */
public final class PipeScopeConverter {
  private PipeScopeConverter() {}

  /** Returns the scope of a pipe. */
  public static PipeScope of(PipeInfo pipe) {
    return of(pipe.getStartTimeMs(), pipe.getScope());
  }

  /** Returns the scope of a pipe that is to be created. */
  public static PipeScope of(CreatePipeReq request) {
    return of(request.getStartTimeMs(), request.getScope());
  }

  private static PipeScope of(long startTimeMs, PipeScopeInfo info) {
    if (info == null) {
      return PipeScope.from(startTimeMs);
    }
    return new PipeScope(
        new PipeSelection(
            info.getPatterns().stream().map(PathPattern::parse).toList(),
            new TimeRange(startTimeMs, info.getLastTimeMs())),
        new PathPrefix(info.getPrefixNodes()),
        info.isSyncProperties());
  }

  /** Returns the struct for a scope, or null if the start time describes the scope completely. */
  public static PipeScopeInfo toWire(PipeScope scope) {
    if (scope.isStartTimeOnly()) {
      return null;
    }
    return new PipeScopeInfo(
        scope.selection().patterns().stream().map(PathPattern::toString).toList(),
        scope.selection().times().last(),
        scope.prefix().nodes(),
        scope.syncProperties());
  }
}
