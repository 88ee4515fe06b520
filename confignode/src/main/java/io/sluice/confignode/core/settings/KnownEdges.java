package io.sluice.confignode.core.settings;

import io.sluice.confignode.core.metadata.SenderScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The senders that a statement concerns, by which it can compare scopes. Not thread-safe. */
public final class KnownEdges {
  private final List<Edge> all;
  private final Map<String, List<Edge>> byNameOrId = new HashMap<>();
  private final Map<SenderScope, List<Edge>> members = new HashMap<>();

  public KnownEdges(List<Edge> all) {
    this.all = all;
    for (Edge edge : all) {
      edge.keys()
          .forEach(key -> byNameOrId.computeIfAbsent(key, absent -> new ArrayList<>()).add(edge));
    }
  }

  List<Edge> in(SenderScope scope) {
    return members.computeIfAbsent(
        scope,
        absent ->
            (scope.isPattern() ? all : byNameOrId.getOrDefault(scope.senders(), List.of()))
                .stream().filter(edge -> edge.isIn(scope)).toList());
  }

  /**
   * Returns scopes for what two scopes have in common. Unless one includes the other, these name
   * known senders.
   */
  public List<SenderScope> common(SenderScope first, SenderScope second) {
    String pipe = first.pipe().isEmpty() ? second.pipe() : first.pipe();
    if (!second.pipe().isEmpty() && !second.pipe().equals(pipe)) {
      return List.of();
    }
    long knownAtMs = Math.min(first.knownAtMs(), second.knownAtMs());
    var one = new SenderScope(first.senders(), pipe, knownAtMs);
    var other = new SenderScope(second.senders(), pipe, knownAtMs);
    if (one.includes(other)) {
      return List.of(other);
    } else if (other.includes(one)) {
      return List.of(one);
    }

    boolean byId = one.isClusterId() || other.isClusterId();
    boolean oneIsSmaller = in(one).size() < in(other).size();
    return in(oneIsSmaller ? one : other).stream()
        .filter(edge -> edge.isIn(oneIsSmaller ? other : one))
        .map(
            edge ->
                byId || edge.name().contains("*")
                    ? edge.profile().clusterId().toString()
                    : edge.name())
        .map(key -> new SenderScope(key, pipe, knownAtMs))
        .distinct()
        .toList();
  }

  /** Returns a scope, and for the cluster ID of a known sender also the same scope by name. */
  Stream<SenderScope> spellings(SenderScope scope) {
    return Stream.of(scope, new SenderScope(nameOf(scope), scope.pipe(), scope.knownAtMs()))
        .distinct();
  }

  /** Returns whether one scope includes another, which may name a known sender by its ID. */
  boolean includes(SenderScope wider, SenderScope other) {
    return spellings(other).anyMatch(wider::includes);
  }

  /** Returns the other pipes of a sender's cluster. */
  Stream<Edge> siblings(Edge edge) {
    return byNameOrId.get(edge.profile().clusterId().toString()).stream()
        .filter(other -> !other.profile().equals(edge.profile()));
  }

  /** Returns the text of a name or a cluster ID, and both of these for its known senders. */
  Stream<String> aliases(SenderScope scope) {
    return Stream.concat(Stream.of(scope.senders()), in(scope).stream().flatMap(Edge::keys));
  }

  /** Returns a scope for a message, with the name of a known sender in place of its cluster ID. */
  String nameOf(SenderScope scope) {
    return scope.isClusterId() && !in(scope).isEmpty() ? in(scope).get(0).name() : scope.senders();
  }
}
