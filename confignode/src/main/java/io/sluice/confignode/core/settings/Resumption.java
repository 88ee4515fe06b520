package io.sluice.confignode.core.settings;

import io.sluice.confignode.core.metadata.FormerSetting;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.SettingsHistory;
import io.sluice.confignode.core.metadata.SettingsVersion;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which replaced settings a RESET stores again: those that senders still run instead of a
 * withdrawn one, and the exceptions that a change has replaced without reaching any sender. A
 * setting does not return if any of its senders has applied a successor, because that sender could
 * later fall back to it.
 */
final class Resumption {
  private final DirectiveIndex index;
  private final KnownEdges edges;
  private final SenderScope scope;
  private final Set<StoredDirective> withdrawn;

  private final Set<StoredDirective> running = new HashSet<>();
  private final Set<StoredDirective> applied = new HashSet<>();
  private final Set<StoredDirective> open = new HashSet<>();

  Resumption(
      DirectiveIndex index, KnownEdges edges, SenderScope scope, Set<StoredDirective> withdrawn) {
    this.index = index;
    this.edges = edges;
    this.scope = scope;
    this.withdrawn = withdrawn;
    edges.in(scope).stream().filter(Edge::isManaged).forEach(this::survey);
  }

  private void survey(Edge edge) {
    var settings = new EdgeSettings(index, edge);
    for (StoredDirective wanted : settings.wanted()) {
      if (withdrawn.contains(wanted) && edge.outcomes().isOpen(wanted.directive())) {
        open.add(wanted);
        settings.running(wanted.attribute()).ifPresent(running::add);
      } else if (withdrawn.contains(wanted)) {
        applied.add(wanted);
      }
    }
  }

  /** Returns at most one setting for each attribute and scope. */
  List<StoredDirective> settings() {
    SettingsHistory past = index.past();
    Set<Long> resets =
        past.versions().values().stream()
            .filter(one -> one.action() == SettingsVersion.Action.RESET)
            .map(SettingsVersion::number)
            .collect(Collectors.toSet());
    var ineffective = new ScopeIndex(open.stream().filter(one -> !applied.contains(one)));
    Map<List<?>, StoredDirective> chosen =
        past.former().values().stream()
            .filter(
                one ->
                    !one.wasFound()
                        && !resets.contains(one.endedBy())
                        && edges.includes(scope, one.stored().scope()))
            .filter(
                one ->
                    running.contains(one.stored())
                        || edges
                            .spellings(one.stored().scope())
                            .flatMap(ineffective::covering)
                            .anyMatch(by -> wasExceptionTo(one, by)))
            .map(FormerSetting::stored)
            .collect(
                Collectors.toMap(
                    one -> List.of(one.attribute(), one.scope()),
                    one -> one,
                    BinaryOperator.maxBy(StoredDirective.OLDEST_FIRST)));
    return chosen.values().stream()
        .filter(this::hasNoAppliedSuccessor)
        .sorted(StoredDirective.OLDEST_FIRST)
        .toList();
  }

  private boolean wasExceptionTo(FormerSetting former, StoredDirective wider) {
    return wider.attribute().equals(former.stored().attribute())
        && !former.stored().scope().withLaterSenders().includes(wider.scope())
        && index.past().numberOf(wider.directive()) == former.endedBy();
  }

  private boolean hasNoAppliedSuccessor(StoredDirective setting) {
    return edges.in(setting.scope()).stream()
        .flatMap(
            edge -> {
              var settings = new EdgeSettings(index, edge);
              return Stream.concat(
                  settings.running(setting.attribute()).stream(),
                  settings
                      .wanted(setting.attribute())
                      .filter(one -> !edge.outcomes().isOpen(one.directive()))
                      .stream());
            })
        .noneMatch(
            one ->
                one.directive().id() > setting.directive().id()
                    && edges.includes(one.scope(), setting.scope()));
  }
}
