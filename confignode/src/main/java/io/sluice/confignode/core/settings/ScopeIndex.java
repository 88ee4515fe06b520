package io.sluice.confignode.core.settings;

import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Directives by their scope. Immutable. */
final class ScopeIndex {
  private final Map<SenderScope, List<StoredDirective>> byScope;
  private final ScopeSet scopes;

  ScopeIndex(Stream<StoredDirective> directives) {
    byScope = directives.collect(Collectors.groupingBy(StoredDirective::scope));
    scopes = new ScopeSet(byScope.keySet());
  }

  List<StoredDirective> in(SenderScope scope) {
    return byScope.get(scope);
  }

  /** Returns the scopes that include a sender. */
  Stream<SenderScope> scopesOf(Edge sender) {
    return scopes.of(sender);
  }

  Stream<StoredDirective> of(Edge sender) {
    return scopesOf(sender).flatMap(scope -> in(scope).stream());
  }

  /** Returns the directives whose scope includes all of another one. */
  Stream<StoredDirective> covering(SenderScope other) {
    return scopes.covering(other).flatMap(scope -> in(scope).stream());
  }
}
