package io.sluice.datanode.continuous.core;

import io.sluice.common.path.PathPattern;
import io.sluice.datanode.query.into.Footprint;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the series that a continuous query must not read, because they depend on its own results.
 *
 * <p>A cycle of queries is cut where its links are weakest. A total over a wildcard thus ignores
 * what another query derives from it, while that query still reads the total. Thread-safe.
 */
public final class QueryGraph {
  private final Map<String, Footprint> queries;
  private final Map<String, Map<String, Link>> inputs = new HashMap<>();

  /** How deliberately a query reads the results of another. The weakest is first. */
  private enum Link {
    /** Its wildcard is so wide that it also matches its own results. */
    ACCIDENTAL,
    WILDCARD,
    /** One of its paths matches nothing else. */
    NAMED
  }

  /** Takes the queries by name. */
  public QueryGraph(Map<String, Footprint> queries) {
    this.queries = new TreeMap<>(queries);
  }

  /** Returns this graph with a further query, or with another definition of one. */
  public QueryGraph with(String name, Footprint query) {
    if (query.equals(queries.get(name))) {
      return this;
    }
    var extended = new QueryGraph(queries);
    extended.queries.put(name, query);
    return extended;
  }

  /** Returns this graph without some queries. */
  public QueryGraph without(List<String> names) {
    var reduced = new QueryGraph(queries);
    names.forEach(reduced.queries::remove);
    return reduced;
  }

  /** Returns the patterns that a query must skip, with its own targets last. */
  public List<PathPattern> exclusions(String name) {
    Footprint reader = queries.get(name);
    Stream<String> cyclic =
        inputsOf(name).entrySet().stream()
            .filter(input -> upstream(input.getKey(), input.getValue()).contains(name))
            .map(Map.Entry::getKey);
    return Stream.concat(cyclic, Stream.of(name))
        .flatMap(writer -> queries.get(writer).targets().stream())
        .filter(target -> reader.sources().stream().anyMatch(target::overlaps))
        .distinct()
        .toList();
  }

  /** Returns whether the exclusions leave a query nothing to read. */
  public boolean readsOnlyItself(String name) {
    List<PathPattern> excluded = exclusions(name);
    return !excluded.isEmpty()
        && queries.get(name).sources().stream().allMatch(source -> includes(excluded, source));
  }

  /** Returns the queries that share a cycle with one, including that one. */
  public List<String> cycleOf(String name) {
    return upstream(name, Link.ACCIDENTAL).stream()
        .filter(other -> upstream(other, Link.ACCIDENTAL).contains(name))
        .toList();
  }

  /** Returns the other queries that can write a target of one. */
  public List<String> rivalsOf(String name) {
    return queries.keySet().stream()
        .filter(
            other ->
                !other.equals(name)
                    && overlap(queries.get(other).targets(), queries.get(name).targets()))
        .toList();
  }

  /** Returns the patterns of all results that depend on some series. */
  public List<PathPattern> derivedFrom(List<PathPattern> series) {
    List<String> readers =
        queries.keySet().stream()
            .filter(name -> overlap(queries.get(name).sources(), series))
            .toList();
    return readers.isEmpty()
        ? List.of()
        : queries.keySet().stream()
            .filter(name -> !Collections.disjoint(upstream(name, Link.ACCIDENTAL), readers))
            .flatMap(name -> queries.get(name).targets().stream())
            .toList();
  }

  /**
   * Returns ordinary patterns together with the sources of the queries whose results they include
   * completely.
   */
  public List<PathPattern> withSources(List<PathPattern> patterns) {
    List<PathPattern> unquoted = patterns.stream().map(Footprint::unquoted).toList();
    Stream<PathPattern> sources =
        queries.keySet().stream()
            .filter(
                name ->
                    queries.get(name).targets().stream()
                        .allMatch(target -> includes(unquoted, target)))
            .flatMap(name -> upstream(name, Link.ACCIDENTAL).stream())
            .flatMap(name -> queries.get(name).sources().stream())
            .map(Footprint::quotedSource);
    return Stream.concat(patterns.stream(), sources).distinct().toList();
  }

  /** Returns a query and those on which it depends through links of at least this strength. */
  private Set<String> upstream(String name, Link weakest) {
    Set<String> found = new LinkedHashSet<>(List.of(name));
    Deque<String> open = new ArrayDeque<>(found);
    while (!open.isEmpty()) {
      inputsOf(open.remove())
          .forEach(
              (writer, link) -> {
                if (link.compareTo(weakest) >= 0 && found.add(writer)) {
                  open.add(writer);
                }
              });
    }
    return found;
  }

  private synchronized Map<String, Link> inputsOf(String name) {
    return inputs.computeIfAbsent(name, this::findInputs);
  }

  private Map<String, Link> findInputs(String name) {
    Footprint reader = queries.get(name);
    Link wide = overlap(reader.sources(), reader.targets()) ? Link.ACCIDENTAL : Link.WILDCARD;
    Map<String, Link> links = new TreeMap<>();
    queries.forEach(
        (other, writer) -> {
          if (!other.equals(name) && overlap(reader.sources(), writer.targets())) {
            links.put(
                other,
                reader.sources().stream().anyMatch(source -> includes(writer.targets(), source))
                    ? Link.NAMED
                    : wide);
          }
        });
    return links;
  }

  private static boolean overlap(List<PathPattern> some, List<PathPattern> others) {
    return some.stream().anyMatch(one -> others.stream().anyMatch(one::overlaps));
  }

  private static boolean includes(List<PathPattern> patterns, PathPattern part) {
    return patterns.stream().anyMatch(pattern -> pattern.equals(part) || pattern.includes(part));
  }
}
