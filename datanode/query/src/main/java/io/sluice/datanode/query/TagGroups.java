package io.sluice.datanode.query;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Select;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The series of GROUP BY TAGS by their groups. A group is the values of the tags, null for one that
 * a series does not have.
 */
final class TagGroups {
  private final Select select;
  private final SelectedSeries series;
  private final List<String> tags;

  /** By path, its series in each group. */
  private final Map<Expression.Path, Map<List<String>, List<Member>>> members = new HashMap<>();

  /**
   * @param measurement name in titles of columns
   */
  private record Member(Expression.Series series, String measurement) {}

  TagGroups(Select select, SelectedSeries series) {
    this.select = select;
    this.series = series;
    this.tags = select.groupBy().tags();
  }

  /**
   * Those with a series that SELECT names, in the order of the tags' values, a missing one last.
   */
  List<List<String>> all() throws StatusException {
    Comparator<List<String>> order = Comparator.comparing(List::size);
    for (int i = 0; i < tags.size(); i++) {
      int tag = i;
      order =
          order.thenComparing(
              group -> group.get(tag), Comparator.nullsLast(Comparator.naturalOrder()));
    }
    Set<List<String>> groups = new TreeSet<>(order);
    Expansion paths =
        new Expansion(
            path -> {
              groups.addAll(members(path).keySet());
              return List.of();
            });
    for (Select.Column column : select.columns()) {
      paths.columns(column.value());
    }
    return List.copyOf(groups);
  }

  /** Replaces paths by the measurements of all groups, without duplicates. */
  Expansion measurements() {
    return new Expansion(
        path ->
            members(path).values().stream()
                .flatMap(List::stream)
                .map(member -> new Expression.Series(member.measurement()))
                .distinct()
                .sorted(Comparator.comparing(Expression.Series::name))
                .toList());
  }

  /** Replaces paths by the series of one group. */
  Expansion series(List<String> group) {
    return new Expansion(path -> in(group, path).stream().map(Member::series).toList());
  }

  /** Replaces paths by the measurements of one group, in the order of {@link #series}. */
  Expansion measurements(List<String> group) {
    return new Expansion(
        path ->
            in(group, path).stream()
                .map(member -> new Expression.Series(member.measurement()))
                .toList());
  }

  private List<Member> in(List<String> group, Expression.Path path) {
    return members(path).getOrDefault(group, List.of());
  }

  private Map<List<String>, List<Member>> members(Expression.Path path) {
    return members.computeIfAbsent(
        path,
        absent -> {
          Map<List<String>, List<Member>> groups = new HashMap<>();
          for (PathPattern pattern : Paths.patterns(select.prefixes(), path.nodes())) {
            for (SelectedSeries.Found one : series.matching(pattern)) {
              Map<String, String> own = one.series().properties().tags();
              String name = one.series().pathFor(pattern);
              String measurement = name.substring(one.series().device().length() + 1);
              groups
                  .computeIfAbsent(tags.stream().map(own::get).toList(), group -> new ArrayList<>())
                  .add(new Member(new Expression.Series(name), measurement));
            }
          }
          return groups;
        });
  }
}
