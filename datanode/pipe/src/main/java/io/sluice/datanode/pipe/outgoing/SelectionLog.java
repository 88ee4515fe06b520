package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.sync.PipeScope;
import io.sluice.datanode.pipe.plan.BackfillPlan;
import io.sluice.datanode.pipe.plan.Planner;
import io.sluice.datanode.pipe.plan.SelectionHistory;
import io.sluice.storage.region.SelectionStep;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Records the changes of pipes' selections in the log of one region (ADR 48). Thread-safe. */
final class SelectionLog {
  private final LocalRegion region;

  /** By pipe number, the last revision whose steps are known to be complete. */
  private final Map<Long, Integer> completeRevisions = new ConcurrentHashMap<>();

  /** Appends an entry to the region's log and waits until it is applied. */
  @FunctionalInterface
  interface Appender {
    void append(LogEntry entry) throws IOException;
  }

  SelectionLog(LocalRegion region) {
    this.region = region;
  }

  /** Proposes the switch to the scope's revision if the log lacks it. Does not wait. */
  @SuppressWarnings("FutureReturnValueIgnored") // complete() repeats a proposal that has failed.
  void beginSwitch(long pipeNumber, PipeScope scope) {
    List<SelectionStep> steps = steps(pipeNumber);
    if (SelectionHistory.revisionOf(steps) < scope.revision()) {
      SelectionStep step = SelectionStep.switchTo(scope.revision());
      region.propose(new LogEntry.AddSelectionStep(pipeNumber, steps.size(), step));
    }
  }

  /**
   * Adds all steps that the log lacks for the pipe's revision. Call this before opening a range.
   */
  void complete(Wanted wanted, Appender log) throws IOException {
    long pipe = wanted.pipeNumber();
    int revision = wanted.scope().revision();
    while (completeRevisions.getOrDefault(pipe, 0) < revision) {
      SelectionHistory history = history(wanted);
      List<SelectionStep> missing = missingSteps(history, wanted);
      if (missing.isEmpty()) {
        completeRevisions.merge(pipe, revision, Math::max);
      }
      int count = history.steps().size();
      for (SelectionStep step : missing) {
        log.append(new LogEntry.AddSelectionStep(pipe, count, step));
        List<SelectionStep> now = steps(pipe);
        if (now.size() <= count || !now.get(count).at(0).equals(step)) {
          break; // Another thread has added a step, so the rest must be planned again.
        }
        count++;
      }
    }
  }

  private List<SelectionStep> missingSteps(SelectionHistory history, Wanted wanted) {
    int revision = wanted.scope().revision();
    if (SelectionHistory.revisionOf(history.steps()) < revision) {
      return List.of(SelectionStep.switchTo(revision));
    }
    return new BackfillPlan(
            history,
            wanted.pipeNumber() > 1,
            region.image().files(),
            index -> Planner.deletionAfter(region.image(), index, wanted))
        .missingSteps();
  }

  /**
   * Returns the pipe's selections along the log.
   *
   * @throws IOException if the log has a revision that this node's pipe table lacks
   */
  private SelectionHistory history(Wanted wanted) throws IOException {
    List<SelectionStep> steps = steps(wanted.pipeNumber());
    requireCurrent(wanted.pipeNumber(), wanted.scope());
    return new SelectionHistory(wanted.scope(), steps, region.database());
  }

  /** Fails if the log has a revision that this node's pipe table lacks. */
  void requireCurrent(long pipeNumber, PipeScope scope) throws IOException {
    if (SelectionHistory.revisionOf(steps(pipeNumber)) > scope.revision()) {
      throw new IOException(
          "the pipe was altered, and this DataNode has not received the new selection from a"
              + " ConfigNode yet. If this persists, drop the pipe and create it again");
    }
  }

  private List<SelectionStep> steps(long pipeNumber) {
    return region.image().quarantine().selectionSteps(pipeNumber);
  }
}
