package io.sluice.datanode.query;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.Holding;
import io.sluice.datanode.query.plan.RowsWanted;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Select;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The paths that the patterns of FROM match. With HOLD, each expression and the WHERE clause are
 * evaluated for each of them separately.
 */
final class Matches implements Expansion.Scopes, Holding.Conditions {
  /** The match of a path that begins at the root. All other matches share its series. */
  private static final String EVERY = "";

  private final Select select;
  private final SelectedSeries series;

  /** By path, its series in each match. */
  private final Map<Expression.Path, Map<String, List<Expression.Series>>> byPath = new HashMap<>();

  /** The match of each series that is used outside of the WHERE clause. */
  private final Map<Expression.Series, String> bySeries = new HashMap<>();

  private final Map<String, Expression> conditions = new HashMap<>();

  Matches(Select select, SelectedSeries series) {
    this.select = select;
    this.series = series;
  }

  /** Returns a scope for each match that has a series of the expression's first path. */
  @Override
  public List<Expansion.Scope> scopesOf(Expression expression) {
    Set<String> matches =
        firstPath(expression).map(path -> seriesOf(path).keySet()).orElse(Set.of());
    return (matches.isEmpty() ? Set.of(EVERY) : matches).stream().map(this::scope).toList();
  }

  /** Returns the first path of an expression that follows the patterns of FROM. */
  Optional<Expression.Path> firstPath(Expression expression) {
    return Paths.in(expression).filter(path -> !Paths.isFull(path.nodes())).findFirst();
  }

  Expansion.Scope scope(String match) {
    return path -> {
      List<Expression.Series> found = in(match, path);
      for (Expression.Series one :
          Paths.isFull(path.nodes()) || Paths.isEndTime(path)
              ? List.<Expression.Series>of()
              : found) {
        String other = bySeries.put(one, match);
        if (other != null && !other.equals(match) && select.where() != null) {
          throw new StatusException(
              StatusCode.SEMANTIC_ERROR,
              "%s belongs to both %s and %s, so HOLD cannot tell which condition applies to it. Name only one of them in FROM."
                  .formatted(one.name(), other, match));
        }
      }
      return found;
    };
  }

  private List<Expression.Series> in(String match, Expression.Path path) {
    if (Paths.isEndTime(path)) {
      return List.of(new Expression.Series(RowsWanted.END_TIME));
    }
    return seriesOf(path).getOrDefault(Paths.isFull(path.nodes()) ? EVERY : match, List.of());
  }

  /** Returns the series of a path by match. */
  Map<String, List<Expression.Series>> seriesOf(Expression.Path path) {
    return byPath.computeIfAbsent(path, this::find);
  }

  private Map<String, List<Expression.Series>> find(Expression.Path path) {
    Map<String, List<Expression.Series>> matches = new LinkedHashMap<>();
    Set<String> seen = new HashSet<>();
    List<PathPattern> patterns = Paths.patterns(select.prefixes(), path.nodes());
    for (int i = 0; i < patterns.size(); i++) {
      for (SelectedSeries.Found one : series.matching(patterns.get(i))) {
        String name = one.series().pathFor(patterns.get(i));
        String match =
            Paths.isFull(path.nodes())
                ? EVERY
                : matchOf(name, select.prefixes().get(i), path.nodes());
        if (seen.add(name)) {
          matches
              .computeIfAbsent(match, first -> new ArrayList<>())
              .add(new Expression.Series(name));
        }
      }
    }
    return matches;
  }

  /** If {@code **} allows several matches, the longest one applies. */
  private static String matchOf(String series, List<String> prefix, List<String> suffix) {
    List<String> nodes = PathPattern.split(series);
    int size = nodes.size() - suffix.size();
    if (suffix.contains("**")) {
      while (size > prefix.size()
          && !(PathPattern.of(prefix).matches(nodes.subList(0, size))
              && PathPattern.of(suffix).matches(nodes.subList(size, nodes.size())))) {
        size--;
      }
    }
    return String.join(".", nodes.subList(0, size));
  }

  @Override
  public Expression of(Expression expression) throws StatusException {
    Optional<String> match =
        Expression.flatten(expression)
            .filter(Expression.Series.class::isInstance)
            .map(Expression.Series.class::cast)
            .map(bySeries::get)
            .filter(Objects::nonNull)
            .findFirst();
    if (select.where() == null || match.isEmpty()) {
      return null;
    }
    if (!conditions.containsKey(match.get())) {
      conditions.put(
          match.get(), Expansion.in(path -> in(match.get(), path)).condition(select.where()));
    }
    return conditions.get(match.get());
  }
}
