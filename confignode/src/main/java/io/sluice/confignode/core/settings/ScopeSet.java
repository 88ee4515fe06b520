package io.sluice.confignode.core.settings;

import io.sluice.confignode.core.metadata.SenderScope;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Scopes, indexed so that a name need not be compared with all other names. Immutable. */
final class ScopeSet {
  private final List<SenderScope> patterns;

  /** The scopes of one name or cluster ID, by that text. */
  private final Map<String, List<SenderScope>> exact;

  ScopeSet(Collection<SenderScope> scopes) {
    patterns = scopes.stream().filter(SenderScope::isPattern).toList();
    exact =
        scopes.stream()
            .filter(scope -> !scope.isPattern())
            .collect(Collectors.groupingBy(SenderScope::senders));
  }

  /** Returns the scopes that include a sender. */
  Stream<SenderScope> of(Edge sender) {
    return candidates(sender.keys()).filter(sender::isIn);
  }

  /** Returns the scopes that include all of another one. */
  Stream<SenderScope> covering(SenderScope other) {
    return candidates(Stream.of(other.senders())).filter(scope -> scope.includes(other));
  }

  /** Returns all patterns, and the scopes of these names or cluster IDs. */
  Stream<SenderScope> candidates(Stream<String> names) {
    return Stream.concat(
        patterns.stream(),
        names.distinct().flatMap(name -> exact.getOrDefault(name, List.of()).stream()));
  }
}
