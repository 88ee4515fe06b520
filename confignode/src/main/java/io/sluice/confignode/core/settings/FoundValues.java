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
  private final long nowMs;
  private final ScopeIndex stored;
  private final ScopeIndex foundEarlier;
  private final List<StoredDirective> found = new ArrayList<>();
  private long rank;
  private long charsLeft = CHARS_MAX;

  FoundValues(ManagementImage image, DirectiveIndex index, KnownEdges edges, long nowMs) {
    this.nowMs = nowMs;
    this.index = index;
    this.edges = edges;
    this.stored = new ScopeIndex(image.settings().stream());
    this.foundEarlier =
        new ScopeIndex(
            image.past().former().values().stream()
                .filter(FormerSetting::wasFound)
                .map(FormerSetting::stored));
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
      if (isUnexplained(edge, settings, attribute)) {
        Optional<String> value = settings.value(attribute).filter(text -> isValid(attribute, text));
        allKnown &= value.isPresent();
        value.ifPresent(
            text ->
                ids.put(
                    new Assignment(scopeOf(edge, attribute), attribute, text),
                    settings
                        .wanted(attribute)
                        .flatMap(any -> edge.outcomes().latestOf(attribute))
                        .map(Outcome::id)
                        .orElse(0L)));
      }
    }

    Map<Assignment, Long> recorded = new LinkedHashMap<>();
    if (allKnown && stored.covering(scope).noneMatch(one -> one.attribute().equals(attribute))) {
      // A sender that appears later has no document, and its other values are not known.
      Optional<String> initial = ManagedKind.ofSetting(attribute).map(kind -> "");
      initial.ifPresent(value -> recorded.put(new Assignment(scope, attribute, value), 0L));
      Optional<String> usual = usualValue(ids, edges.in(scope).size()).or(() -> initial);
      if (!usual.equals(initial)) {
        recorded.put(new Assignment(scope.knownAt(nowMs), attribute, usual.orElseThrow()), 0L);
      }
      ids.entrySet()
          .removeIf(one -> one.getValue() == 0 && usual.equals(Optional.of(one.getKey().value())));
    }
    recorded.putAll(ids);

    long chars = recorded.keySet().stream().mapToLong(Assignment::chars).sum();
    if (chars <= charsLeft) {
      charsLeft -= chars;
      recorded.forEach((value, id) -> found.add(value.stored(id, FormerSetting.FOUND, ++rank)));
    }
  }

  private boolean isUnexplained(Edge edge, EdgeSettings settings, String attribute) {
    if (edge.status().isEmpty() || isSetThroughOtherPipe(edge, attribute)) {
      return false;
    }
    return settings.deviates(attribute)
        || (settings.state(attribute) == EdgeSettings.State.FAILED
            && settings.running(attribute).isEmpty()
            && foundEarlier
                .of(edge)
                .noneMatch(one -> one.attribute().equals(attribute) && edge.has(one.setting())));
  }

  /** The pipes of a sink share all attributes but the selection. */
  private boolean isSetThroughOtherPipe(Edge edge, String attribute) {
    return !attribute.equals(Directive.Setting.SELECTION)
        && edges
            .siblings(edge)
            .filter(other -> other.valueOf(attribute).equals(edge.valueOf(attribute)))
            .anyMatch(
                other ->
                    new EdgeSettings(index, other).state(attribute) == EdgeSettings.State.CURRENT);
  }

  private static SenderScope scopeOf(Edge edge, String attribute) {
    return new SenderScope(
        edge.profile().clusterId().toString(),
        ManagedKind.ofSetting(attribute).isPresent() ? "" : edge.profile().pipe());
  }

  private static boolean isValid(String attribute, String value) {
    return new Directive.Setting(0, FormerSetting.FOUND, attribute, value).reported().isPresent();
  }

  /**
   * Returns the commonest value of the senders without a stored setting, unless it is that of one
   * among several.
   */
  private static Optional<String> usualValue(Map<Assignment, Long> ids, int senders) {
    Map<String, Long> counts =
        ids.entrySet().stream()
            .filter(one -> one.getValue() == 0)
            .collect(
                Collectors.groupingBy(
                    one -> one.getKey().value(), TreeMap::new, Collectors.counting()));
    return counts.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .filter(one -> one.getValue() > 1 || senders == 1)
        .map(Map.Entry::getKey);
  }
}
