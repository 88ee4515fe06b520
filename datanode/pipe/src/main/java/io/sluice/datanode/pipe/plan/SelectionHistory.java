package io.sluice.datanode.pipe.plan;

import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.storage.region.SelectionStep;
import java.util.ArrayList;
import java.util.List;

/**
 * The selections of a pipe along the log of one region (ADR 48). A changeset contains only points
 * that are selected at its index and by every later selection. Immutable.
 */
public final class SelectionHistory {
  private final String database;
  private final List<SelectionStep> steps;
  private final List<Period> periods = new ArrayList<>();

  /** A selection that applies to the ranges that end after an index. */
  record Period(long index, int revision, PipeSelection selection) {}

  /** Creates the history from the region's steps, whose revisions the scope must know. */
  public SelectionHistory(PipeScope scope, List<SelectionStep> steps, String database) {
    this.database = database;
    this.steps = steps;
    PipeSelection original = scope.selectionOf(0);
    // Nothing was sent of an excluded database, so its first selection applies to the whole log.
    if (original.overlapsDatabase(database) || steps.isEmpty()) {
      periods.add(new Period(0, 0, original));
    }
    for (SelectionStep step : steps) {
      if (step.isSwitch()) {
        periods.add(new Period(step.index(), step.revision(), scope.selectionOf(step.revision())));
      }
    }
  }

  /** Returns the revision of the last switch among the steps, or 0 if there is none. */
  public static int revisionOf(List<SelectionStep> steps) {
    return steps.stream().mapToInt(SelectionStep::revision).max().orElse(0);
  }

  String database() {
    return database;
  }

  public List<SelectionStep> steps() {
    return steps;
  }

  /** Returns the periods in log order. The first one also covers the log before its index. */
  List<Period> periods() {
    return periods;
  }

  /** Returns the index at which ALTER PIPE first selected the database; 0 if CREATE PIPE did. */
  long selectedAt() {
    return periods.get(0).index();
  }

  /** Returns the index of the last switch, or 0 if there is none. */
  long alteredAt() {
    return periods.get(periods.size() - 1).index();
  }

  /** Returns the filter for the changeset that ends at an index. */
  public PointFilter filterAt(long end) {
    int period = periods.size() - 1;
    while (period > 0 && periods.get(period).index() >= end) {
      period--;
    }
    return selectedSince(period);
  }

  /** Returns the filter for a step: the points in its times that its revision has added. */
  PointFilter filterOf(SelectionStep step) {
    int period = periodOf(step);
    PointFilter selected = selectedSince(period).within(step.times());
    PointFilter before = filter(period - 1);
    // The times of a step lie either inside or outside those of the previous selection.
    return before.times().contains(step.times())
        ? selected.only(key -> !before.includes(key))
        : selected;
  }

  /** Returns the index of the switch whose added points a step sends. */
  long switchOf(SelectionStep step) {
    return periods.get(periodOf(step)).index();
  }

  private int periodOf(SelectionStep step) {
    int period = 1;
    while (periods.get(period).revision() != step.revision()) {
      period++;
    }
    return period;
  }

  private PointFilter selectedSince(int first) {
    PointFilter filter = filter(first);
    for (int period = first + 1; period < periods.size(); period++) {
      filter = filter.and(filter(period));
    }
    return filter;
  }

  /** Returns the filter of one period's selection alone. */
  PointFilter filter(int period) {
    return PointFilter.of(periods.get(period).selection(), database);
  }
}
