package io.sluice.datanode.query;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.RowsWanted;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SortKey;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Converts the paths of a statement to patterns of series. */
public final class Paths {
  /** The first node of a full path. */
  private static final String ROOT = "root";

  private static final String ANY_NODES = "**";

  private static final int COMBINED_NODES_MAX = 1_000_000;

  private Paths() {}

  public static boolean isFull(List<String> path) {
    return path.size() > 1 && path.get(0).equals(ROOT);
  }

  static boolean isEndTime(Expression.Path path) {
    return path.nodes().equals(List.of(RowsWanted.END_TIME));
  }

  /** Returns the paths of series in an expression, which may be null. */
  public static Stream<Expression.Path> in(Expression expression) {
    return Expression.flatten(expression)
        .filter(Expression.Path.class::isInstance)
        .map(Expression.Path.class::cast)
        .filter(path -> !isEndTime(path));
  }

  /** The path after each prefix, or as it is when it starts at the root. */
  static List<PathPattern> patterns(List<List<String>> prefixes, List<String> path) {
    if (isFull(path)) {
      return List.of(PathPattern.of(path));
    }
    List<PathPattern> patterns = new ArrayList<>();
    for (List<String> prefix : prefixes) {
      List<String> nodes = new ArrayList<>(prefix);
      nodes.addAll(path);
      patterns.add(PathPattern.of(nodes));
    }
    return patterns;
  }

  /** The same for every path of an expression. */
  public static List<PathPattern> patterns(List<List<String>> prefixes, Expression expression) {
    List<Expression.Path> paths = new ArrayList<>();
    collect(expression, paths);
    return paths.stream().flatMap(path -> patterns(prefixes, path.nodes()).stream()).toList();
  }

  /** The patterns of the columns alone. */
  static List<PathPattern> ofColumns(Select select) throws StatusException {
    List<Expression.Path> shown = new ArrayList<>();
    select.columns().forEach(column -> collect(column.value(), shown));
    requireFew(select.prefixes(), shown);
    return shown.stream()
        .flatMap(path -> patterns(select.prefixes(), path.nodes()).stream())
        .toList();
  }

  /** All patterns whose series a SELECT needs. */
  public static List<PathPattern> of(Select select) throws StatusException {
    List<Expression.Path> shown = new ArrayList<>();
    select.columns().forEach(column -> collect(column.value(), shown));
    List<Expression.Path> others = new ArrayList<>();
    collect(select.where(), others);
    collect(select.having(), others);
    select.orderBy().stream().map(SortKey::value).forEach(key -> collect(key, others));
    collect(select.groupBy().value(), others);
    requireFew(select.prefixes(), Stream.concat(shown.stream(), others.stream()).toList());
    List<PathPattern> patterns = new ArrayList<>();
    shown.forEach(path -> patterns.addAll(patterns(select.prefixes(), path.nodes())));
    boolean deep = hasDeepDevices(select);
    others.forEach(path -> patterns.addAll(ofCondition(select.prefixes(), path, deep)));
    return patterns;
  }

  /** With ** in SELECT, devices may be below the prefix, and the condition applies to each. */
  static boolean hasDeepDevices(Select select) {
    return select.byDevice()
        && select.columns().stream()
            .flatMap(column -> in(column.value()))
            .anyMatch(path -> path.nodes().contains(ANY_NODES));
  }

  /** The patterns of a path outside of the SELECT clause. */
  static List<PathPattern> ofCondition(
      List<List<String>> prefixes, Expression.Path path, boolean deepDevices) {
    List<PathPattern> patterns = new ArrayList<>(patterns(prefixes, path.nodes()));
    if (deepDevices) {
      List<String> below = new ArrayList<>(List.of(ANY_NODES));
      below.addAll(path.nodes());
      patterns.addAll(patterns(prefixes, below));
    }
    return patterns;
  }

  /** Each path is combined with each prefix, so a short statement can name very many patterns. */
  private static void requireFew(List<List<String>> prefixes, List<Expression.Path> paths)
      throws StatusException {
    long nodes =
        paths.size() * prefixes.stream().mapToLong(List::size).sum()
            + prefixes.size() * paths.stream().mapToLong(path -> path.nodes().size()).sum();
    if (nodes > COMBINED_NODES_MAX) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "The paths of the query have more than %d levels when they are combined with those of FROM. Name fewer paths, or use a wildcard."
              .formatted(COMBINED_NODES_MAX));
    }
  }

  private static void collect(Expression expression, List<Expression.Path> paths) {
    if (expression instanceof Expression.Path path) {
      paths.add(path);
    } else if (expression != null) {
      expression.parts().forEach(part -> collect(part, paths));
    }
  }
}
