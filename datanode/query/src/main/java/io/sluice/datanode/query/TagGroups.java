package io.sluice.datanode.query;

import io.sluice.common.path.PathPattern;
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
import java.util.function.Function;

/**
 * The series of GROUP BY TAGS by their groups. A group is the values of the tags, null for one that
 * a series does not have.
 */
final class TagGroups {
  private final Select select;
  private final SelectedSeries series;
  private final List<String> tags;

  /** Null without HOLD. */
  private final Matches matches;

  /** By path, its series in each group. */
  private final Map<Expression.Path, Map<List<String>, List<Member>>> members = new HashMap<>();

  private final Map<Expression.Path, Map<Expression.Series, String>> matchesByPath =
      new HashMap<>();

  /**
   * @param measurement name in titles of columns
   */
  private record Member(Expression.Series series, String measurement) {}

  TagGroups(Select select, SelectedSeries series, Matches matches) {
    this.matches = matches;
    this.select = select;
    this.series = series;
    this.tags = select.groupBy().tags();
  }

  /**
   * Those with a series that SELECT names, in the order of the tags' values, a missing one last.
   */
  List<List<String>> all() {
    Comparator<List<String>> order = Comparator.comparing(List::size);
    for (int i = 0; i < tags.size(); i++) {
      int tag = i;
      order =
          order.thenComparing(
              group -> group.get(tag), Comparator.nullsLast(Comparator.naturalOrder()));
    }
    Set<List<String>> groups = new TreeSet<>(order);
    for (Select.Column column : select.columns()) {
      (matches == null ? Paths.in(column.value()) : matches.firstPath(column.value()).stream())
          .forEach(path -> groups.addAll(members(path).keySet()));
    }
    return List.copyOf(groups);
  }

  /** Replaces paths by the measurements of all groups, without duplicates. */
  Expansion measurements() {
    return Expansion.in(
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
    return expansion(group, Member::series);
  }

  /** Replaces paths by the measurements of one group, in the order of {@link #series}. */
  Expansion measurements(List<String> group) {
    return expansion(group, member -> new Expression.Series(member.measurement()));
  }

  private Expansion expansion(List<String> group, Function<Member, Expression.Series> name) {
    if (matches == null) {
      return Expansion.in(path -> in(group, path).stream().map(name).toList());
    }
    // The first series of an expression decides its group, so the others need no tags.
    return new Expansion(
        expression -> {
          Expression.Path first = matches.firstPath(expression).orElse(null);
          List<Expansion.Scope> scopes = new ArrayList<>();
          for (String match : first == null ? List.<String>of() : matchesOf(group, first)) {
            scopes.add(
                path ->
                    matches.scope(match).series(path).stream()
                        .filter(
                            one ->
                                !path.equals(first) || groupOf(series.at(one.name())).equals(group))
                        .map(one -> name.apply(member(one.name(), series.at(one.name()))))
                        .toList());
          }
          return scopes;
        });
  }

  private List<String> matchesOf(List<String> group, Expression.Path path) {
    Map<Expression.Series, String> all = matchesByPath.computeIfAbsent(path, this::matchesBySeries);
    return in(group, path).stream().map(member -> all.get(member.series())).distinct().toList();
  }

  private Map<Expression.Series, String> matchesBySeries(Expression.Path path) {
    Map<Expression.Series, String> all = new HashMap<>();
    matches.seriesOf(path).forEach((match, its) -> its.forEach(one -> all.put(one, match)));
    return all;
  }

  private List<String> groupOf(SelectedSeries.Found one) {
    return tags.stream().map(one.series().properties().tags()::get).toList();
  }

  private static Member member(String name, SelectedSeries.Found one) {
    return new Member(
        new Expression.Series(name), name.substring(one.series().device().length() + 1));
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
              groups
                  .computeIfAbsent(groupOf(one), group -> new ArrayList<>())
                  .add(member(one.series().pathFor(pattern), one));
            }
          }
          return groups;
        });
  }
}
