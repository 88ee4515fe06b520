package io.sluice.datanode.continuous;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.plan.SelectedSeries;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the units that a query can process, so that one unsuitable series does not stop the others.
 */
final class RunnableUnits {
  /** Limits the columns of one query. A single unit may be larger. */
  private static final int SERIES_MAX = 1_000;

  private final PartialQuery query;
  private final RunContext context;
  private final TimeRange probe;
  private final List<Unit> units = new ArrayList<>();
  private final Set<String> targets = new HashSet<>();
  private int leftOut;

  /** Null while no series is left out. */
  private StatusException firstProblem;

  /**
   * Series whose results do not depend on others.
   *
   * @param group units with the same number can run in one query
   */
  record Unit(List<SelectedSeries.Found> series, int group) {}

  /**
   * Plans the query for all units.
   *
   * @param probe a short range in which there are no rows
   * @throws StatusException if the query cannot process any of its series
   */
  RunnableUnits(PartialQuery query, RunContext context, TimeRange probe) throws StatusException {
    this.query = query;
    this.context = context;
    this.probe = probe;
    for (List<List<SelectedSeries.Found>> similar :
        query.units().stream()
            .collect(Collectors.groupingBy(query::shapeOf, LinkedHashMap::new, Collectors.toList()))
            .values()) {
      int size = Math.max(1, SERIES_MAX / similar.get(0).size());
      for (int from = 0; from < similar.size(); from += size) {
        add(similar.subList(from, Math.min(similar.size(), from + size)));
      }
    }
    if (units.isEmpty() && firstProblem != null) {
      throw firstProblem;
    }
  }

  private void add(List<List<SelectedSeries.Found>> group) throws StatusException {
    Optional<StatusException> problem = tryToAdd(group);
    if (problem.isEmpty()) {
      return;
    }
    if (group.size() > 1) {
      add(group.subList(0, group.size() / 2));
      add(group.subList(group.size() / 2, group.size()));
      return;
    }
    List<SelectedSeries.Found> unit = group.get(0);
    List<SelectedSeries.Found> numbers = query.numbersOf(unit);
    boolean helps =
        !numbers.isEmpty() && numbers.size() < unit.size() && tryToAdd(List.of(numbers)).isEmpty();
    leftOut += unit.size() - (helps ? numbers.size() : 0);
    if (firstProblem == null) {
      SelectedSeries.Found first =
          unit.stream().filter(one -> !helps || !numbers.contains(one)).findFirst().orElseThrow();
      firstProblem =
          new StatusException(
              problem.get().code(),
              first.series().key().path()
                  + (helps || unit.size() == 1 ? "" : " and the series computed with it")
                  + ": "
                  + problem.get().getMessage());
    }
  }

  private Optional<StatusException> tryToAdd(List<List<SelectedSeries.Found>> group)
      throws StatusException {
    try {
      claim(context.compute(query, group.stream().flatMap(List::stream).toList(), probe).targets());
    } catch (StatusException e) {
      if (e.code() != StatusCode.SEMANTIC_ERROR) {
        throw e;
      }
      return Optional.of(e);
    }
    int number = units.size();
    group.forEach(series -> units.add(new Unit(series, number)));
    return Optional.empty();
  }

  private void claim(Set<String> wanted) throws StatusException {
    Optional<String> taken = wanted.stream().filter(targets::contains).findAny();
    if (taken.isPresent()) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR, taken.get() + " is the target of another series.");
    }
    targets.addAll(wanted);
  }

  List<Unit> all() {
    return units;
  }

  /** Returns the number of series that are in no unit. */
  int leftOut() {
    return leftOut;
  }

  /** Returns the first of them with its cause, or an empty text. */
  String leftOutCause() {
    return firstProblem == null ? "" : firstProblem.getMessage();
  }
}
