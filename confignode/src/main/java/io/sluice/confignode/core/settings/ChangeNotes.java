package io.sluice.confignode.core.settings;

import io.sluice.common.sync.SinkAttribute;
import io.sluice.confignode.core.metadata.FormerSetting;
import io.sluice.confignode.core.metadata.ManagementImage;
import io.sluice.confignode.core.metadata.SettingsVersion;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the author of a version what it has done besides the obvious. */
public final class ChangeNotes {
  private static final int NAMES_MAX = 20;

  private final ManagementImage before;
  private final ManagementImage after;
  private final SettingsVersion version;
  private final KnownEdges edges;
  private final DirectiveIndex earlier;
  private final DirectiveIndex later;
  private final ScopeIndex storedBefore;
  private final ScopeIndex added;

  /**
   * Compares the images on both sides of the version with this ID; {@code edges} are the senders in
   * its scope.
   */
  public ChangeNotes(ManagementImage before, ManagementImage after, long id, List<Edge> edges) {
    this.before = before;
    this.after = after;
    this.version = after.past().versions().get(id);
    this.edges = new KnownEdges(edges);
    this.earlier = new DirectiveIndex(before);
    this.later = new DirectiveIndex(after);
    this.storedBefore = new ScopeIndex(before.settings().stream());
    this.added = new ScopeIndex(after.settings().stream().filter(this::isAdded));
  }

  /** Returns whole sentences, or an empty string. */
  public String text() {
    List<String> sentences = new ArrayList<>();
    if (version.action() == SettingsVersion.Action.RESET) {
      describeReset(sentences);
    } else {
      describe(
          sentences,
          "This replaces the exceptions for %s. REVERT TO VERSION "
              + (version.number() - 1)
              + " brings them back.",
          exceptions());
    }
    if (version.action() == SettingsVersion.Action.SET) {
      describe(
          sentences,
          "REVERT cannot bring back the present value for %s, because it is unknown or the values are too many.",
          notRecorded());
    } else if (version.action() == SettingsVersion.Action.REVERT) {
      describe(
          sentences, "No earlier value is known for %s, so the present one stays.", notReverted());
    }
    return String.join(" ", sentences);
  }

  private boolean isAdded(StoredDirective setting) {
    return setting.directive().id() == version.id();
  }

  private Stream<FormerSetting> ended() {
    return after.past().former().values().stream().filter(one -> one.endedBy() == version.number());
  }

  /**
   * Lists the values for a part of a new setting's scope that senders lose, or that are no longer
   * stored.
   */
  private Stream<Item> exceptions() {
    var found = new ScopeIndex(ended().filter(FormerSetting::wasFound).map(FormerSetting::stored));
    List<StoredDirective> lost = new ArrayList<>();
    ended()
        .filter(one -> !one.wasFound())
        .map(FormerSetting::stored)
        .filter(one -> replacementOf(one).filter(next -> isException(one, next)).isPresent())
        .forEach(lost::add);
    for (Edge edge : edges.in(version.scope()).stream().filter(Edge::isManaged).toList()) {
      List<StoredDirective> had = new ArrayList<>(new EdgeSettings(earlier, edge).wanted());
      found.of(edge).filter(one -> !isInitial(one)).forEach(had::add);
      var now = new EdgeSettings(later, edge);
      had.stream()
          .filter(
              one ->
                  now.wanted(one.attribute())
                      .filter(
                          next ->
                              isAdded(next) && next.scope().isPattern() && isException(one, next))
                      .isPresent())
          .forEach(lost::add);
    }
    return lost.stream()
        .filter(this::isUnexpected)
        .map(one -> new Item(edges.nameOf(one.scope()), one.attribute()));
  }

  /** Returns whether a found value is a default that no setting has ever overridden. */
  private static boolean isInitial(StoredDirective found) {
    return found.directive().id() == 0
        && SinkAttribute.ofKey(found.attribute())
            .filter(one -> one.defaultText().equals(found.setting().value()))
            .isPresent();
  }

  /** REVERT is meant to replace what later statements have set. */
  private boolean isUnexpected(StoredDirective lost) {
    return version.action() == SettingsVersion.Action.SET
        || edges.in(lost.scope()).stream()
            .anyMatch(
                edge ->
                    edge.has(lost.setting())
                        && new EdgeSettings(earlier, edge).running(lost.attribute()).isEmpty());
  }

  private Optional<StoredDirective> replacementOf(StoredDirective setting) {
    return added
        .covering(setting.scope())
        .filter(one -> one.attribute().equals(setting.attribute()))
        .max(StoredDirective.OLDEST_FIRST);
  }

  /** A setting that repeats the value of a wider one is no exception. */
  private boolean isException(StoredDirective setting, StoredDirective next) {
    return !setting.scope().withLaterSenders().includes(next.scope())
        && !hasSameValue(setting, next)
        && storedBefore
            .covering(setting.scope())
            .noneMatch(wider -> !wider.equals(setting) && hasSameValue(wider, setting));
  }

  private static boolean hasSameValue(StoredDirective one, StoredDirective other) {
    return one.attribute().equals(other.attribute())
        && one.setting().value().equals(other.setting().value());
  }

  private Stream<Item> notRecorded() {
    Set<String> recorded =
        ended()
            .filter(FormerSetting::wasFound)
            .map(one -> one.stored().attribute())
            .collect(Collectors.toSet());
    return edges.in(version.scope()).stream()
        .filter(Edge::isManaged)
        .flatMap(
            edge -> {
              var was = new EdgeSettings(earlier, edge);
              return version.attributes().stream()
                  .filter(
                      attribute ->
                          was.deviates(attribute)
                              && (was.value(attribute).isEmpty()
                                  || (!recorded.contains(attribute)
                                      && edges.siblings(edge).findAny().isEmpty())))
                  .map(attribute -> new Item(edge.name(), attribute));
            });
  }

  private Stream<Item> notReverted() {
    return edges.in(version.scope()).stream()
        .flatMap(
            edge -> {
              var now = new EdgeSettings(later, edge);
              return new EdgeSettings(earlier, edge)
                  .wanted().stream()
                      .filter(one -> before.past().numberOf(one.directive()) > version.target())
                      .map(StoredDirective::attribute)
                      .filter(version::concerns)
                      .filter(attribute -> now.wanted(attribute).filter(this::isAdded).isEmpty())
                      .map(attribute -> new Item(edge.name(), attribute));
            });
  }

  private void describeReset(List<String> sentences) {
    describe(
        sentences,
        "The previous value is stored again for %s, because the change has not taken effect there.",
        after.settings().stream()
            .filter(one -> !before.directives().containsKey(one.key()))
            .map(one -> new Item(edges.nameOf(one.scope()), one.attribute())));
    describe(
        sentences,
        "These senders keep a value that differs from the stored one: %s. To change that, use SET or REVERT.",
        edges.in(version.scope()).stream()
            .flatMap(
                edge -> {
                  var now = new EdgeSettings(later, edge);
                  return version.attributes().stream()
                      .filter(
                          attribute -> now.wanted(attribute).isPresent() && now.deviates(attribute))
                      .map(attribute -> new Item(edge.name(), attribute));
                }));
  }

  private record Item(String senders, String attribute) {}

  private void describe(List<String> sentences, String format, Stream<Item> items) {
    Map<String, Set<String>> attributes =
        items.collect(
            Collectors.groupingBy(
                Item::senders,
                TreeMap::new,
                Collectors.mapping(Item::attribute, Collectors.toCollection(TreeSet::new))));
    if (!attributes.isEmpty()) {
      String list =
          attributes.entrySet().stream()
              .limit(NAMES_MAX)
              .map(one -> one.getKey() + " (" + String.join(", ", one.getValue()) + ")")
              .collect(Collectors.joining(", "));
      int more = attributes.size() - NAMES_MAX;
      sentences.add(format.formatted(list + (more > 0 ? " and " + more + " more" : "")));
    }
  }
}
