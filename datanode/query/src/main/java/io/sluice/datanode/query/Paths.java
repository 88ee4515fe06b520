package io.sluice.datanode.query;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.GroupBy;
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

  /** The path after each prefix, or as it is when it starts at the root. */
  static List<PathPattern> patterns(List<List<String>> prefixes, List<String> path) {
    if (path.size() > 1 && path.get(0).equals(ROOT)) {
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
    collect(value(select.groupBy().rows()), others);
    requireFew(select.prefixes(), Stream.concat(shown.stream(), others.stream()).toList());
    List<PathPattern> patterns = new ArrayList<>();
    shown.forEach(path -> patterns.addAll(patterns(select.prefixes(), path.nodes())));
    // With ** in SELECT, devices may be below the prefix, and the condition applies to each.
    boolean deep =
        select.byDevice() && shown.stream().anyMatch(path -> path.nodes().contains(ANY_NODES));
    for (Expression.Path path : others) {
      patterns.addAll(patterns(select.prefixes(), path.nodes()));
      if (deep) {
        List<String> below = new ArrayList<>(List.of(ANY_NODES));
        below.addAll(path.nodes());
        patterns.addAll(patterns(select.prefixes(), below));
      }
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

  /** The expression by which rows are grouped; null for none. */
  static Expression value(GroupBy.Rows rows) {
    if (rows instanceof GroupBy.Variation variation) {
      return variation.value();
    } else if (rows instanceof GroupBy.Condition condition) {
      return condition.value();
    }
    return rows instanceof GroupBy.Count count ? count.value() : null;
  }

  private static void collect(Expression expression, List<Expression.Path> paths) {
    if (expression instanceof Expression.Path path) {
      paths.add(path);
    } else if (expression != null) {
      expression.parts().forEach(part -> collect(part, paths));
    }
  }
}
