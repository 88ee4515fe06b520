package io.sluice.datanode.query.into;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.Paths;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SelectInto;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The series that a SELECT INTO can read and write, whichever of them exist. The patterns are
 * {@linkplain #unquoted unquoted}, because a placeholder can produce names with and without quotes.
 */
public record Footprint(List<PathPattern> sources, List<PathPattern> targets) {
  private static final String ANY_NODES = "**";

  /** The pattern of a column's series. The alias may be null. */
  private record Source(List<String> nodes, String alias) {
    /** Returns the nodes whose position does not depend on the depth of a series. */
    List<String> known() {
      return nodes.stream().takeWhile(node -> !node.equals(ANY_NODES)).toList();
    }
  }

  public static Footprint of(SelectInto statement) throws StatusException {
    List<Source> sources = sourcesOf(statement.query());
    Set<PathPattern> targets = new LinkedHashSet<>();
    for (SelectInto.Target target : statement.targets()) {
      boolean varies = Placeholders.in(target.device()) || Placeholders.in(target.measurements());
      for (Source source : varies ? sources : List.of(new Source(List.of(), null))) {
        for (List<String> device : devices(target.device(), source)) {
          target
              .measurements()
              .forEach(
                  name ->
                      targets.add(
                          unquoted(PathPattern.of(device).child(measurement(name, source)))));
        }
      }
    }
    return new Footprint(
        Paths.of(statement.query()).stream().map(Footprint::unquoted).distinct().toList(),
        List.copyOf(targets));
  }

  /**
   * Returns ordinary patterns that include all series that a statement can read or write. They
   * cover whole devices, because a name can be the alias of any series of its device.
   */
  public static List<PathPattern> bounds(SelectInto statement) throws StatusException {
    return Stream.concat(
            Paths.of(statement.query()).stream(),
            of(statement).targets.stream().map(Footprint::quoted))
        .map(path -> path.lastNode().equals(ANY_NODES) ? path : path.sibling("*"))
        .distinct()
        .toList();
  }

  /** Like {@link #quoted}, but keeps the wildcards that the statement has written. */
  public static PathPattern quotedSource(PathPattern source) {
    return PathPattern.of(
        source.nodes().stream()
            .map(node -> PathPattern.plain(node.replace('*', '_')) ? node : quoted(node))
            .toList());
  }

  /** Reverses {@link #unquoted}, with a wildcard for each node that cannot be restored. */
  private static PathPattern quoted(PathPattern path) {
    return PathPattern.of(path.nodes().stream().map(Footprint::quoted).toList());
  }

  private static String quoted(String node) {
    if (PathPattern.plain(node) || node.equals(ANY_NODES)) {
      return node;
    }
    return node.contains("*") || node.contains("?") ? "*" : "`" + node + "`";
  }

  /** Removes back-quotes, and replaces the characters that would need them to separate nodes. */
  public static PathPattern unquoted(PathPattern path) {
    return PathPattern.of(
        path.nodes().stream()
            .map(node -> PathPattern.nameOf(node).replace('.', '?').replace('`', '?'))
            .toList());
  }

  private static List<Source> sourcesOf(Select query) {
    List<Source> sources = new ArrayList<>();
    for (Select.Column column : query.columns()) {
      for (PathPattern pattern : Paths.patterns(query.prefixes(), column.value())) {
        List<PathPattern> withMeasurement =
            pattern.lastNode().equals(ANY_NODES)
                ? List.of(pattern.sibling("*"), pattern.child("*"))
                : List.of(pattern);
        withMeasurement.forEach(one -> sources.add(new Source(one.nodes(), column.alias())));
      }
    }
    return sources;
  }

  private static List<List<String>> devices(List<String> template, Source source) {
    List<String> start =
        template.stream()
            .takeWhile(node -> !Placeholders.isSame(node))
            .map(node -> Placeholders.glob(node, source.known()))
            .toList();
    if (start.size() == template.size()) {
      return List.of(start);
    }
    List<String> device = source.nodes().subList(0, source.nodes().size() - 1);
    int from = Math.min(start.size(), device.size());
    return from <= source.known().size()
        ? List.of(concat(start, device.subList(from, device.size())))
        : List.of(start, concat(start, List.of(ANY_NODES)));
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static String measurement(String template, Source source) {
    if (!Placeholders.isSame(template)) {
      return Placeholders.glob(template, source.known());
    }
    return source.alias() == null || source.alias().isEmpty()
        ? source.nodes().get(source.nodes().size() - 1)
        : source.alias();
  }
}
