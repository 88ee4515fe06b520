package io.sluice.confignode.core.settings;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.FormerSetting;
import io.sluice.confignode.core.metadata.ManagementImage;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.SettingsHistory;
import io.sluice.confignode.core.metadata.SettingsVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Works out the settings that return senders to an earlier version. */
final class Reversion {
  private static final int SCOPES_MAX = 1_000;

  /** Keeps a command below its size limit. */
  private static final int CHARS_MAX = 500_000;

  /**
   * A found value overrides the setting from which it deviates, and the first that was found is the
   * one to return to.
   */
  private static final Comparator<FormerSetting> PRECEDENCE =
      Comparator.<FormerSetting>comparingLong(one -> one.stored().directive().id())
          .thenComparing(FormerSetting::wasFound)
          .thenComparingLong(one -> one.wasFound() ? -one.endedBy() : 0)
          .thenComparingLong(one -> one.stored().rank());

  private static final long NOT_ENDED = Long.MAX_VALUE;

  private final SettingsVersion statement;
  private final KnownEdges edges;

  /** The ID of the first version that is undone. */
  private final long undoneId;

  /** The stored and the former settings by their attribute, in the order of their precedence. */
  private final Map<String, List<FormerSetting>> byAttribute;

  Reversion(ManagementImage image, SettingsVersion statement, KnownEdges edges)
      throws StatusException {
    this.statement = statement;
    this.edges = edges;
    SettingsHistory past = image.past();
    this.undoneId =
        past.versions().values().stream()
            .filter(version -> version.number() == statement.target() + 1)
            .findFirst()
            .orElseThrow(() -> noSuchVersion(past, statement.target()))
            .id();
    this.byAttribute =
        Stream.concat(
                image.settings().stream().map(one -> new FormerSetting(one, NOT_ENDED)),
                past.former().values().stream())
            .filter(one -> statement.concerns(one.stored().attribute()))
            .sorted(PRECEDENCE)
            .collect(
                Collectors.groupingBy(
                    one -> one.stored().attribute(), TreeMap::new, Collectors.toList()));
  }

  private static StatusException noSuchVersion(SettingsHistory past, long target) {
    return refusal(
        target == past.latest()
            ? "Version %d is the present one. SHOW SENDER VERSIONS lists the earlier ones."
                .formatted(target)
            : "Version %d is not stored. SHOW SENDER VERSIONS lists the versions from %d to %d."
                .formatted(target, past.oldest(), past.latest()));
  }

  /**
   * Returns, for each attribute, the parts of the statement's scope that later versions have
   * changed.
   */
  Map<String, List<SenderScope>> changedScopes() throws StatusException {
    Map<String, List<SenderScope>> changed = new TreeMap<>();
    byAttribute.forEach(
        (attribute, settings) -> {
          List<SenderScope> scopes =
              settings.stream()
                  .filter(this::hasChanged)
                  .map(one -> one.stored().scope())
                  .distinct()
                  .flatMap(scope -> edges.common(scope, statement.scope()).stream())
                  .distinct()
                  .toList();
          if (!scopes.isEmpty()) {
            changed.put(attribute, widest(scopes));
          }
        });
    if (changed.isEmpty()) {
      throw refusal(
          "No such setting of %s has changed since version %d."
              .formatted(statement.scope(), statement.target()));
    } else if (changed.values().stream().mapToInt(List::size).sum() > SCOPES_MAX) {
      throw tooLarge();
    }
    return changed;
  }

  private boolean hasChanged(FormerSetting one) {
    return !one.wasFound()
        && (one.stored().directive().id() >= undoneId
            || (one.endedBy() > statement.target() && one.endedBy() != NOT_ENDED));
  }

  private List<SenderScope> widest(List<SenderScope> scopes) {
    var all = new ScopeSet(scopes);
    return scopes.stream()
        .filter(scope -> edges.spellings(scope).flatMap(all::covering).allMatch(scope::includes))
        .toList();
  }

  /**
   * Returns the values that the earlier version had in these scopes, in the order of their
   * precedence.
   */
  List<Assignment> values(Map<String, List<SenderScope>> changed) throws StatusException {
    List<Assignment> values = new ArrayList<>();
    changed.forEach((attribute, scopes) -> values.addAll(values(attribute, scopes)));
    if (values.stream().mapToLong(Assignment::chars).sum() > CHARS_MAX) {
      throw tooLarge();
    }
    return values;
  }

  private List<Assignment> values(String attribute, List<SenderScope> changed) {
    var parts = new ScopeSet(changed);
    Map<SenderScope, Assignment> values = new LinkedHashMap<>();
    for (FormerSetting one : byAttribute.get(attribute)) {
      if (one.stored().directive().id() < undoneId && one.endedBy() > statement.target()) {
        SenderScope earlier = one.stored().scope();
        for (SenderScope part :
            earlier.isPattern() ? changed : parts.candidates(edges.aliases(earlier)).toList()) {
          for (SenderScope scope : edges.common(earlier, part)) {
            values.remove(scope);
            if (scope.isPattern()) {
              values.keySet().removeIf(other -> edges.includes(scope, other));
            }
            values.put(scope, new Assignment(scope, attribute, one.stored().setting().value()));
          }
        }
      }
    }
    return List.copyOf(values.values());
  }

  private static StatusException tooLarge() {
    return refusal(
        "Too many settings have changed since that version. Name fewer senders or attributes.");
  }

  private static StatusException refusal(String text) {
    return new StatusException(StatusCode.PIPE_ERROR, text);
  }
}
