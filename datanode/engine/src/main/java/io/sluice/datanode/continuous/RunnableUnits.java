package io.sluice.datanode.continuous;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.into.ContinuousCopies;
import io.sluice.datanode.query.plan.Lineage;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  private final List<Unit> units = new ArrayList<>();
  private final Set<String> targets = new HashSet<>();

  /** Targets of several units. None of them may replace the results of another. */
  private final Set<String> contested = new HashSet<>();

  private int leftOut;

  /** Null while no series is left out. */
  private StatusException firstProblem;

  /**
   * Series whose results do not depend on others.
   *
   * @param group units with the same number can run in one query
   * @param targets by path
   */
  record Unit(List<SelectedSeries.Found> series, int group, Map<String, Lineage> targets) {}

  /**
   * Plans the query for all units.
   *
   * @throws StatusException if the query cannot process any of its series
   */
  RunnableUnits(PartialQuery query, RunContext context) throws StatusException {
    this.query = query;
    this.context = context;

    for (List<List<SelectedSeries.Found>> similar :
        query.units().stream()
            .collect(Collectors.groupingBy(query::shapeOf, LinkedHashMap::new, Collectors.toList()))
            .values()) {
      int size = Math.max(1, SERIES_MAX / similar.get(0).size());
      for (int from = 0; from < similar.size(); from += size) {
        add(similar.subList(from, Math.min(similar.size(), from + size)));
      }
    }
    units.forEach(unit -> unit.targets().keySet().removeIf(contested::contains));
    if (targets.isEmpty() && firstProblem != null) {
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
    ContinuousCopies.Plan plan;
    try {
      plan = context.plan(query, group.stream().flatMap(List::stream).toList());
      claim(plan.targets().keySet());
    } catch (StatusException e) {
      if (e.code() != StatusCode.SEMANTIC_ERROR) {
        throw e;
      }
      return Optional.of(e);
    }
    leftOut += plan.unfit().size();
    if (firstProblem == null && !plan.unfit().isEmpty()) {
      firstProblem = new StatusException(StatusCode.SEMANTIC_ERROR, plan.unfit().get(0));
    }
    addUnits(group, plan.targets());
    return Optional.empty();
  }

  private void addUnits(List<List<SelectedSeries.Found>> group, Map<String, Lineage> lineages) {
    int number = units.size();
    Map<SeriesKey, Unit> bySeries = new HashMap<>();
    for (List<SelectedSeries.Found> series : group) {
      var unit = new Unit(series, number, new LinkedHashMap<>());
      units.add(unit);
      series.forEach(one -> bySeries.put(one.series().key(), unit));
    }
    lineages.forEach(
        (path, lineage) ->
            lineage.series().stream()
                .findFirst()
                .map(bySeries::get)
                .orElse(units.get(number))
                .targets()
                .put(path, lineage));
  }

  /** Returns the paths of all targets. */
  Set<String> targets() {
    return targets;
  }

  private void claim(Set<String> wanted) throws StatusException {
    List<String> taken = wanted.stream().filter(targets::contains).toList();
    if (!taken.isEmpty()) {
      contested.addAll(taken);
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          taken.get(0)
              + " is the target of another series. It gets no results until only one remains.");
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
