package io.sluice.datanode.pipe.plan;

import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.DeletionAt;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.SelectionStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * Plans the steps that deliver the history of the points which a changed selection adds (ADR 48).
 * For each revision, the deletions that the pipe may have skipped come first, and then the rows by
 * ascending time. A plan continues after the steps that the log already has. Performs no I/O.
 */
public final class BackfillPlan {
  /** Approximate size of the files that one step reads. */
  static final long STEP_BYTES = 64L << 20;

  private final SelectionHistory history;
  private final boolean earlierPipes;
  private final List<SealedFile> filesByLastTime;
  private final LongFunction<Optional<DeletionAt>> deletionAfter;

  /**
   * Creates the plan for one region.
   *
   * @param earlierPipes whether another pipe may have sent points of the region
   * @param deletionAfter returns the first deletion after a log index that the pipe can send
   */
  public BackfillPlan(
      SelectionHistory history,
      boolean earlierPipes,
      List<SealedFile> files,
      LongFunction<Optional<DeletionAt>> deletionAfter) {
    this.history = history;
    this.earlierPipes = earlierPipes;
    this.filesByLastTime =
        files.stream().sorted(Comparator.comparingLong(file -> file.times().last())).toList();
    this.deletionAfter = deletionAfter;
  }

  /** Returns the steps that are not in the log yet, in the order in which to add them. */
  public List<SelectionStep> missingSteps() {
    List<SelectionStep> missing = new ArrayList<>();
    for (int period = 1; period < history.periods().size(); period++) {
      SelectionStep last = lastStepOf(history.periods().get(period).revision());
      List<TimeRange> added = addedTimes(period);
      if (last.isSwitch() || last.isDeletion()) {
        missing.addAll(deletions(period, added, last));
        added.forEach(times -> missing.addAll(rows(last.revision(), times)));
      } else if (last.times().last() < Long.MAX_VALUE) {
        TimeRange rest = new TimeRange(last.times().last() + 1, Long.MAX_VALUE);
        added.forEach(times -> missing.addAll(rows(last.revision(), times.intersect(rest))));
      }
    }
    return missing;
  }

  private SelectionStep lastStepOf(int revision) {
    return history.steps().stream()
        .filter(step -> step.revision() == revision)
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  /** Returns the times with added points: before, inside and after the previous selection's. */
  private List<TimeRange> addedTimes(int period) {
    PipeSelection before = history.periods().get(period - 1).selection();
    PipeSelection after = history.periods().get(period).selection();
    List<TimeRange> parts = new ArrayList<>();
    if (before.times().first() > Long.MIN_VALUE) {
      parts.add(new TimeRange(Long.MIN_VALUE, before.times().first() - 1));
    }
    if (!before.includesSeriesOf(after, history.database())) {
      parts.add(before.times());
    }
    if (before.times().last() < Long.MAX_VALUE) {
      parts.add(new TimeRange(before.times().last() + 1, Long.MAX_VALUE));
    }
    return parts.stream().map(after.times()::intersect).filter(times -> !times.empty()).toList();
  }

  private List<SelectionStep> deletions(int period, List<TimeRange> added, SelectionStep last) {
    // The receiver can have added points only from an earlier pipe, or a selection before the
    // previous one.
    if ((period < 2 && !earlierPipes) || added.isEmpty()) {
      return List.of();
    }
    List<SelectionStep> steps = new ArrayList<>();
    for (TimeRange times : added) {
      Predicate<Deletion> affectsReceiver = affectsReceiver(period, times);
      Optional<DeletionAt> next = deletionAfter.apply(0);
      while (next.isPresent() && next.get().index() < history.periods().get(period).index()) {
        long index = next.get().index();
        boolean isNew =
            last.isSwitch()
                || times.first() > last.times().first()
                || (times.equals(last.times()) && index > last.deletionIndex());
        if (isNew && affectsReceiver.test(next.get().deletion())) {
          steps.add(new SelectionStep(0, last.revision(), index, times));
        }
        next = deletionAfter.apply(index);
      }
    }
    return List.copyOf(steps);
  }

  /** Tests whether a deletion covers added points that the receiver may have. */
  private Predicate<Deletion> affectsReceiver(int period, TimeRange times) {
    int revision = history.periods().get(period).revision();
    PointFilter added = history.filterOf(new SelectionStep(0, revision, 0, times));
    if (earlierPipes) {
      return deletion -> covers(deletion, added);
    }
    List<PointFilter> selectedAgain = new ArrayList<>();
    for (int earlier = 0; earlier < period - 1; earlier++) {
      selectedAgain.add(added.and(history.filter(earlier)));
    }
    return deletion -> selectedAgain.stream().anyMatch(filter -> covers(deletion, filter));
  }

  private static boolean covers(Deletion deletion, PointFilter filter) {
    return !filter.times().intersect(deletion.range()).empty()
        && deletion.devices().stream()
            .anyMatch(
                device ->
                    device.measurements().stream()
                        .anyMatch(name -> filter.includes(new SeriesKey(device.device(), name))));
  }

  /** Divides a time range at the ends of files. */
  private List<SelectionStep> rows(int revision, TimeRange times) {
    if (times.empty()) {
      return List.of();
    }
    List<SelectionStep> steps = new ArrayList<>();
    long firstMs = times.first();
    long bytes = 0;
    for (SealedFile file : filesByLastTime) {
      long lastMs = file.times().last();
      if (lastMs >= firstMs && lastMs < times.last()) {
        bytes += file.lengthBytes();
        if (bytes >= STEP_BYTES) {
          steps.add(new SelectionStep(0, revision, 0, new TimeRange(firstMs, lastMs)));
          firstMs = lastMs + 1;
          bytes = 0;
        }
      }
    }
    steps.add(new SelectionStep(0, revision, 0, new TimeRange(firstMs, times.last())));
    return List.copyOf(steps);
  }
}
