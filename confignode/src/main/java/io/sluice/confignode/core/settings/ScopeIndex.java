package io.sluice.confignode.core.settings;

import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Directives by their scope. Immutable. */
final class ScopeIndex {
  private final Map<SenderScope, List<StoredDirective>> byScope;
  private final List<SenderScope> patterns;

  /** The scopes of one name or cluster ID, by that text. */
  private final Map<String, List<SenderScope>> exact;

  ScopeIndex(Stream<StoredDirective> directives) {
    byScope = directives.collect(Collectors.groupingBy(StoredDirective::scope));
    patterns = byScope.keySet().stream().filter(SenderScope::isPattern).toList();
    exact =
        byScope.keySet().stream()
            .filter(scope -> !scope.isPattern())
            .collect(Collectors.groupingBy(SenderScope::senders));
  }

  List<StoredDirective> in(SenderScope scope) {
    return byScope.get(scope);
  }

  /** Returns the scopes that include a sender. */
  Stream<SenderScope> scopesOf(Sender.Profile sender) {
    return candidates(sender.clusterName(), sender.clusterId().toString())
        .filter(scope -> scope.includes(sender));
  }

  /** Returns the directives whose scope includes all of another one. */
  Stream<StoredDirective> covering(SenderScope other) {
    return candidates(other.senders())
        .filter(scope -> scope.includes(other))
        .flatMap(scope -> in(scope).stream());
  }

  private Stream<SenderScope> candidates(String... names) {
    return Stream.concat(
        patterns.stream(),
        Stream.of(names).distinct().flatMap(name -> exact.getOrDefault(name, List.of()).stream()));
  }
}
