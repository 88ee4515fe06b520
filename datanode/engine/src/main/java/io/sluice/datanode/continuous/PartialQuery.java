package io.sluice.datanode.continuous;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.aggregate.CountTime;
import io.sluice.datanode.query.into.Placeholders;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SelectInto;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A SELECT INTO that can run on a part of its series, with each remaining column keeping its
 * target.
 *
 * <p>A <em>unit</em> is a set of series whose results do not depend on any other series.
 */
final class PartialQuery {
  private final SelectInto statement;
  private final Select query;
  private final SelectedSeries all;

  /** The target of each device, if they are assigned by position. */
  private final Map<String, SelectInto.Target> deviceTargets = new HashMap<>();

  PartialQuery(SelectInto statement, SelectedSeries all) {
    this.statement = statement;
    this.query = withFullPaths(statement.query(), all.isHeld());
    this.all = all;
    if (query.byDevice() && !devicesVary() && query.orderBy().isEmpty()) {
      List<String> devices = positionedDevices();
      if (devices.size() == statement.targets().size()) {
        for (int i = 0; i < devices.size(); i++) {
          deviceTargets.put(devices.get(i), statement.targets().get(i));
        }
      }
    }
  }

  private boolean devicesVary() {
    return statement.targets().stream().anyMatch(target -> Placeholders.in(target.device()));
  }

  /** A device that the query names keeps its position while it does not exist. */
  private List<String> positionedDevices() {
    List<PathPattern> patterns =
        query.columns().stream().flatMap(column -> patterns(column.value()).stream()).toList();
    List<String> named = patterns.stream().map(PartialQuery::deviceOf).distinct().sorted().toList();
    boolean literal = named.stream().noneMatch(device -> PathPattern.parse(device).hasWildcard());
    return literal && named.size() == statement.targets().size()
        ? named
        : patterns.stream()
            .flatMap(pattern -> all.matching(pattern).stream())
            .map(one -> one.series().device())
            .distinct()
            .sorted()
            .toList();
  }

  static String deviceOf(PathPattern series) {
    return String.join(".", series.nodes().subList(0, series.nodes().size() - 1));
  }

  private static String measurementOf(Expression.Path path) {
    return path.nodes().get(path.nodes().size() - 1);
  }

  /** Repeats each column of one path for each prefix, as the query does when it runs. */
  private static Select withFullPaths(Select query, boolean held) {
    // With held values, a condition belongs to the prefix of its column.
    boolean needsPrefixes = held && query.where() != null;
    if (needsPrefixes
        || query.byDevice()
        || query.prefixes().size() == 1
        || !query.groupBy().levels().isEmpty()) {
      return query;
    }
    List<Select.Column> columns = new ArrayList<>();
    for (Select.Column column : query.columns()) {
      List<Expression.Path> paths = Paths.in(column.value()).toList();
      if (column.alias() != null
          || paths.size() != 1
          || PathPattern.of(paths.get(0).nodes()).hasWildcard()) {
        columns.add(column);
        continue;
      }
      for (PathPattern pattern : Paths.patterns(query.prefixes(), column.value())) {
        columns.add(new Select.Column(withPath(column.value(), pattern), null));
      }
    }
    return query.with(columns);
  }

  private static Expression withPath(Expression expression, PathPattern path) {
    return expression instanceof Expression.Path
        ? new Expression.Path(path.nodes())
        : expression.with(expression.parts().stream().map(part -> withPath(part, path)).toList());
  }

  private List<PathPattern> patterns(Expression expression) {
    return Paths.patterns(query.prefixes(), expression);
  }

  /** Returns the units, each with its series in the order of the query's wildcards. */
  List<List<SelectedSeries.Found>> units() {
    Function<SelectedSeries.Found, Object> unitOf = one -> "";
    if (!query.groupBy().levels().isEmpty()) {
      return all.all().isEmpty() ? List.of() : List.of(all.all());
    } else if (query.byDevice()
        && (devicesVary() || !deviceTargets.isEmpty())
        && (hasOneResultPerColumn() || namesVary())) {
      unitOf = one -> one.series().device();
    } else if (!query.byDevice() && isBySeries()) {
      unitOf = one -> one.series().key();
    }
    return List.copyOf(
        all.all().stream()
            .collect(Collectors.groupingBy(unitOf, LinkedHashMap::new, Collectors.toList()))
            .values());
  }

  private boolean isBySeries() {
    return query.where() == null
        && query.having() == null
        && query.columns().stream().allMatch(column -> Paths.in(column.value()).count() == 1)
        && (hasOneResultPerColumn() || (namesVary() && statement.targets().size() == 1));
  }

  /** Returns whether each result is named after its series, wherever that is among the columns. */
  private boolean namesVary() {
    return statement.targets().stream().allMatch(target -> Placeholders.in(target.measurements()))
        && query.columns().stream()
            .flatMap(column -> Expression.flatten(column.value()))
            .noneMatch(CountTime::is);
  }

  /** Returns whether the target of a result is the same whichever other series exist. */
  private boolean hasOneResultPerColumn() {
    return query.columns().stream().allMatch(this::isLiteral);
  }

  private boolean isLiteral(Select.Column column) {
    return Paths.in(column.value())
        .allMatch(
            path ->
                query.byDevice()
                    ? !PathPattern.of(List.of(measurementOf(path))).hasWildcard()
                    : patterns(path).size() == 1 && !patterns(path).get(0).hasWildcard());
  }

  /** Returns a value that is equal for units that can run in one query. */
  Object shapeOf(List<SelectedSeries.Found> unit) {
    if (!query.byDevice()) {
      return unit.get(0).series().spec().type();
    }
    // A device would get a result for a column that only another device has.
    return List.of(
        Optional.ofNullable(deviceTargets.get(unit.get(0).series().device())),
        unit.stream()
            .map(one -> List.of(one.series().spec().measurement(), one.series().spec().type()))
            .collect(Collectors.toSet()));
  }

  /**
   * Returns the series of a unit without those that are not numbers, unless a condition needs them.
   */
  List<SelectedSeries.Found> numbersOf(List<SelectedSeries.Found> unit) {
    List<PathPattern> needed =
        conditionPaths(query).flatMap(path -> conditionPatterns(path).stream()).toList();
    return unit.stream()
        .filter(
            one ->
                one.series().spec().type().isNumeric()
                    || needed.stream().anyMatch(one.series()::matchedBy))
        .toList();
  }

  /** With ALIGN BY DEVICE, a condition applies to each device, however deep it is. */
  private List<PathPattern> conditionPatterns(Expression.Path path) {
    return query.byDevice()
        ? List.of(PathPattern.of(List.of("root", "**", measurementOf(path))))
        : patterns(path);
  }

  private static Stream<Expression.Path> conditionPaths(Select query) {
    Set<List<String>> aliases =
        query.columns().stream()
            .map(Select.Column::alias)
            .filter(Objects::nonNull)
            .map(List::of)
            .collect(Collectors.toSet());
    return Stream.concat(
        Paths.in(query.where()),
        Paths.in(query.having()).filter(path -> !aliases.contains(path.nodes())));
  }

  SelectedSeries only(List<SelectedSeries.Found> part) {
    return all.only(part);
  }

  /**
   * Returns the statement for some units of one shape, or nothing if they have no column.
   *
   * @throws StatusException if a series of a condition is missing, which would remove all results
   */
  Optional<SelectInto> on(SelectedSeries part, TimeRange times) throws StatusException {
    Predicate<List<PathPattern>> exists =
        patterns -> patterns.stream().anyMatch(pattern -> !part.matching(pattern).isEmpty());
    Predicate<Select.Column> kept =
        column -> Paths.in(column.value()).map(this::patterns).allMatch(exists);
    if (query.columns().stream().noneMatch(kept)) {
      return Optional.empty();
    }
    List<SelectInto.Target> targets = targetsOf(part);
    Select pruned = query;
    int slots = targets.stream().mapToInt(target -> target.measurements().size()).sum();
    if (slots == query.columns().size() && hasOneResultPerColumn()) {
      pruned = query.with(query.columns().stream().filter(kept).toList());
      targets = targetsOfColumns(targets, kept);
    }
    Optional<Expression.Path> missing =
        conditionPaths(pruned).filter(path -> !exists.test(conditionPatterns(path))).findFirst();
    if (missing.isPresent()) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "The series "
              + String.join(".", missing.get().nodes())
              + " of the condition does not exist.");
    }
    return Optional.of(new SelectInto(pruned.within(times), targets));
  }

  private List<SelectInto.Target> targetsOf(SelectedSeries part) {
    return deviceTargets.isEmpty()
        ? statement.targets()
        : part.all().stream()
            .map(one -> one.series().device())
            .distinct()
            .sorted()
            .map(deviceTargets::get)
            .filter(Objects::nonNull)
            .toList();
  }

  private List<SelectInto.Target> targetsOfColumns(
      List<SelectInto.Target> targets, Predicate<Select.Column> kept) {
    Iterator<Select.Column> columns = query.columns().iterator();
    List<SelectInto.Target> remaining = new ArrayList<>();
    for (SelectInto.Target target : targets) {
      List<String> measurements = new ArrayList<>();
      for (String measurement : target.measurements()) {
        if (kept.test(columns.next())) {
          measurements.add(measurement);
        }
      }
      if (!measurements.isEmpty()) {
        remaining.add(new SelectInto.Target(target.device(), target.aligned(), measurements));
      }
    }
    return remaining;
  }
}
