package io.sluice.datanode.pipe.plan;

import io.sluice.common.sync.Coverage;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.sync.sender.port.Wanted;
import java.util.Optional;

/** Decides when a pipe may tell its receiver that it has delivered everything so far (ADR 74). */
public final class CoverageRules {
  /** A coverage names each omitted series, and crosses the link whenever one is added. */
  private static final int WAITING_SERIES_MAX = 100;

  private CoverageRules() {}

  /**
   * Returns the pipe's coverage, unless the changeset with this end leaves earlier points for
   * later.
   */
  public static Optional<Coverage> completedBy(RegionFacts facts, long end, Wanted wanted) {
    var outlook = new Outlook(facts, end, wanted);
    boolean complete =
        outlook.deferrals.completeTo(end) == end
            && outlook.selections.alteredAt() <= end
            && outlook.image.quarantine().of(wanted.pipeNumber()).waitingCount()
                <= WAITING_SERIES_MAX
            && outlook.image.quarantine().stepIndexes(wanted.pipeNumber()).higher(end) == null
            && facts.parts().files().stream()
                .noneMatch(file -> file.start() < end && end < file.end());
    return complete ? Optional.of(coverage(outlook)) : Optional.empty();
  }

  private static Coverage coverage(Outlook outlook) {
    PipeScope scope = outlook.wanted.scope();
    var unexpired = new TimeRange(outlook.facts.baseline().firstUnexpiredTime(), Long.MAX_VALUE);
    return new Coverage(
        scope.prefix(),
        scope.prefix().map(outlook.facts.database()),
        new PipeSelection(
            scope.selection().patternsForFrame(), scope.selection().times().intersect(unexpired)),
        outlook
            .image
            .quarantine()
            .of(outlook.wanted.pipeNumber())
            .held()
            .map(series -> series.key().path())
            .sorted()
            .toList(),
        basis(outlook));
  }

  /** See {@link Coverage#basis}. The log index at which files were dropped is not recorded. */
  private static long basis(Outlook outlook) {
    if (outlook.image.unsentDrops().stream().anyMatch(drop -> drop.bytes() > 0)
        || outlook.image.removals().ownLosses().findAny().isPresent()) {
      return Long.MAX_VALUE;
    }
    return Math.min(outlook.image.lastDeletion(), unreportedUpTo(outlook));
  }

  /**
   * Returns the index up to which a deletion can remove points from changesets without being sent.
   */
  private static long unreportedUpTo(Outlook outlook) {
    Wanted wanted = outlook.wanted;
    boolean sendsSnapshots =
        outlook.selections.alteredAt() > 0
            || !outlook.image.quarantine().of(wanted.pipeNumber()).isEmpty();
    return sendsSnapshots && !wanted.deletions()
        ? Long.MAX_VALUE
        : Math.max(
            outlook.facts.baseline().index(),
            Math.max(outlook.selections.alteredAt(), wanted.lostAfter()));
  }
}
