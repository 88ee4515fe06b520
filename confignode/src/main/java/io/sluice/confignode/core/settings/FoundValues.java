package io.sluice.confignode.core.settings;

import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.confignode.core.metadata.FormerSetting;
import io.sluice.confignode.core.metadata.ManagementImage;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records the values that a statement is about to replace at senders, and that no stored setting
 * has. Without them, the first change of an attribute could not be undone. An instance serves one
 * statement.
 */
final class FoundValues {
  /** Keeps a command below its size limit. */
  private static final int CHARS_MAX = 150_000;

  private final DirectiveIndex index;
  private final KnownEdges edges;
  private final ScopeIndex stored;
  private final List<StoredDirective> found = new ArrayList<>();
  private long rank;
  private long charsLeft = CHARS_MAX;

  FoundValues(ManagementImage image, DirectiveIndex index, KnownEdges edges) {
    this.index = index;
    this.edges = edges;
    this.stored = new ScopeIndex(image.settings().stream());
    this.rank =
        Stream.concat(
                image.settings().stream(),
                image.past().former().values().stream().map(FormerSetting::stored))
            .map(StoredDirective::rank)
            .reduce(0L, Math::max);
  }

  /**
   * A value that deviates from a stored setting has the ID of the sender's latest setting, because
   * the sender cannot have had it earlier. Any other has the ID 0.
   */
  List<StoredDirective> all() {
    return found;
  }

  /** Adds all values of an attribute in a scope, or none if they are too large. */
  void add(SenderScope scope, String attribute) {
    Map<Assignment, Long> ids = new LinkedHashMap<>();
    boolean allKnown = true;
    for (Edge edge : edges.in(scope)) {
      var settings = new EdgeSettings(index, edge);
      if (edge.status().isPresent() && settings.deviates(attribute)) {
        Optional<String> value = settings.value(attribute).filter(text -> isValid(attribute, text));
        allKnown &= value.isPresent();
        value.ifPresent(
            text ->
                ids.put(
                    new Assignment(SenderScope.of(edge.profile()), attribute, text),
                    settings
                        .wanted(attribute)
                        .flatMap(any -> edge.outcomes().latestOf(attribute))
                        .map(Outcome::id)
                        .orElse(0L)));
      }
    }

    Map<Assignment, Long> recorded = new LinkedHashMap<>();
    if (allKnown && stored.covering(scope).noneMatch(one -> one.attribute().equals(attribute))) {
      usualValue(attribute, ids)
          .ifPresent(
              usual -> {
                recorded.put(new Assignment(scope, attribute, usual), 0L);
                ids.entrySet()
                    .removeIf(one -> one.getValue() == 0 && one.getKey().value().equals(usual));
              });
    }
    recorded.putAll(ids);

    long chars = recorded.keySet().stream().mapToLong(Assignment::chars).sum();
    if (chars <= charsLeft) {
      charsLeft -= chars;
      recorded.forEach((value, id) -> found.add(value.stored(id, FormerSetting.FOUND, ++rank)));
    }
  }

  private static boolean isValid(String attribute, String value) {
    return new Directive.Setting(0, FormerSetting.FOUND, attribute, value).reported().isPresent();
  }

  /**
   * Returns the commonest value of the senders without a stored setting. It also stands for those
   * that appear later.
   */
  private static Optional<String> usualValue(String attribute, Map<Assignment, Long> ids) {
    Map<String, Long> counts =
        ids.entrySet().stream()
            .filter(one -> one.getValue() == 0)
            .collect(
                Collectors.groupingBy(
                    one -> one.getKey().value(), TreeMap::new, Collectors.counting()));
    return counts.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .or(() -> ManagedKind.ofSetting(attribute).map(kind -> ""));
  }
}
