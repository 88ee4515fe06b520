package io.sluice.confignode.senders;

import io.sluice.common.sync.NamePattern;
import io.sluice.common.sync.manage.Directive;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the directives of a sender without testing every stored one. Immutable. */
final class DirectiveIndex {
  private final Map<SenderScope, List<Directive>> byScope = new HashMap<>();

  /** The scopes of one name or cluster ID, by that text. */
  private final Map<String, List<SenderScope>> exact = new HashMap<>();

  private final List<SenderScope> patterns = new ArrayList<>();
  private final long lastId;

  DirectiveIndex(Collection<StoredDirective> directives) {
    for (StoredDirective stored : directives) {
      byScope.computeIfAbsent(stored.scope(), absent -> new ArrayList<>()).add(stored.directive());
    }
    for (SenderScope scope : byScope.keySet()) {
      if (new NamePattern(scope.senders()).hasWildcard()) {
        patterns.add(scope);
      } else {
        exact.computeIfAbsent(scope.senders(), absent -> new ArrayList<>()).add(scope);
      }
    }
    lastId = directives.stream().mapToLong(stored -> stored.directive().id()).max().orElse(0);
  }

  /** Returns the highest ID, or 0 if there is no directive. */
  long lastId() {
    return lastId;
  }

  /**
   * Returns the newest setting of each attribute, and the requests that were made after the
   * sender's first contact, oldest first.
   */
  List<Directive> of(Sender sender) {
    Sender.Profile profile = sender.profile();
    List<Directive> newestFirst =
        Stream.of(
                patterns,
                exact.getOrDefault(profile.clusterName(), List.of()),
                exact.getOrDefault(profile.clusterId().toString(), List.of()))
            .flatMap(List::stream)
            .distinct()
            .filter(scope -> scope.includes(profile))
            .flatMap(scope -> byScope.get(scope).stream())
            .sorted(Comparator.comparingLong(Directive::id).reversed())
            .toList();
    Set<String> attributes = new HashSet<>();
    List<Directive> found = new ArrayList<>();
    for (Directive directive : newestFirst) {
      if (directive instanceof Directive.Setting setting
          ? attributes.add(setting.attribute())
          : directive.id() >= sender.activity().firstContactMs()) {
        found.add(directive);
      }
    }
    Collections.reverse(found);
    return found;
  }
}
