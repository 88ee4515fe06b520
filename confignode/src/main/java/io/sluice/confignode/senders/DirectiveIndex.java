package io.sluice.confignode.senders;

import io.sluice.common.sync.NamePattern;
import io.sluice.common.sync.manage.Directive;
import io.sluice.confignode.core.metadata.Sender;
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
  /** Those for one name or cluster ID, by that text. */
  private final Map<String, List<StoredDirective>> exact = new HashMap<>();

  private final List<StoredDirective> patterns = new ArrayList<>();

  DirectiveIndex(Collection<StoredDirective> directives) {
    for (StoredDirective stored : directives) {
      String senders = stored.scope().senders();
      if (new NamePattern(senders).hasWildcard()) {
        patterns.add(stored);
      } else {
        exact.computeIfAbsent(senders, absent -> new ArrayList<>()).add(stored);
      }
    }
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
            .filter(stored -> stored.scope().includes(profile))
            .map(StoredDirective::directive)
            .distinct()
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
