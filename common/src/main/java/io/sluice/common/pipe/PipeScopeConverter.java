package io.sluice.common.pipe;

import io.sluice.common.path.StoredPatterns;
import io.sluice.common.rpc.CreatePipeReq;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeScopeInfo;
import io.sluice.common.rpc.PipeSelectionInfo;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import java.util.List;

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
    List<PipeSelectionInfo> former =
        info.isSetFormerSelections() ? info.getFormerSelections() : List.of();
    return new PipeScope(
        selection(
            info.getPatterns(),
            new TimeRange(startTimeMs, info.getLastTimeMs()),
            info.isAddsGaps()),
        new PathPrefix(info.getPrefixNodes()),
        info.isSyncProperties(),
        former.stream().map(PipeScopeConverter::selection).toList());
  }

  /** Returns the selection that a struct describes. */
  public static PipeSelection selection(PipeSelectionInfo info) {
    return selection(
        info.getPatterns(),
        new TimeRange(info.getFirstTimeMs(), info.getLastTimeMs()),
        info.isAddsGaps());
  }

  private static PipeSelection selection(List<String> patterns, TimeRange times, boolean addsGaps) {
    var named = new PipeSelection(StoredPatterns.read(patterns), times);
    return addsGaps ? named.withGaps() : named;
  }

  /** Returns the struct for a selection. */
  public static PipeSelectionInfo toWire(PipeSelection selection) {
    return new PipeSelectionInfo(
            patterns(selection), selection.times().first(), selection.times().last())
        .setAddsGaps(selection.addsGaps());
  }

  /** Returns the struct for a scope, or null if the start time describes the scope completely. */
  public static PipeScopeInfo toWire(PipeScope scope) {
    if (scope.isStartTimeOnly()) {
      return null;
    }
    return new PipeScopeInfo(
            patterns(scope.selection()),
            scope.selection().times().last(),
            scope.prefix().nodes(),
            scope.syncProperties())
        .setAddsGaps(scope.selection().addsGaps())
        .setFormerSelections(
            scope.formerSelections().stream().map(PipeScopeConverter::toWire).toList());
  }

  private static List<String> patterns(PipeSelection selection) {
    return StoredPatterns.write(selection.patterns());
  }
}
