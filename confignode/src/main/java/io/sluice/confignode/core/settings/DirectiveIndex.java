package io.sluice.confignode.core.settings;

import io.sluice.common.sync.manage.Directive;
import io.sluice.confignode.core.metadata.FormerSetting;
import io.sluice.confignode.core.metadata.ManagementImage;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.SettingsHistory;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the stored and former directives of a sender without testing every one. Not thread-safe.
 */
public final class DirectiveIndex {
  private final ManagementImage image;
  private final ScopeIndex stored;
  private final ScopeIndex everStored;
  private final long lastId;

  /** The settings of a scope by their attribute and reported value, newest first. */
  private final Map<SenderScope, Map<List<String>, List<StoredDirective>>> byValue =
      new HashMap<>();

  public DirectiveIndex(ManagementImage image) {
    this.image = image;
    this.stored = new ScopeIndex(image.directives().values().stream());
    this.everStored =
        new ScopeIndex(
            Stream.concat(
                image.settings().stream(),
                image.past().former().values().stream()
                    .filter(one -> !one.wasFound())
                    .map(FormerSetting::stored)));
    this.lastId =
        Stream.concat(
                image.directives().values().stream().map(one -> one.directive().id()),
                image.past().versions().keySet().stream())
            .reduce(0L, Math::max);
  }

  /** Returns whether the index is still valid for an image. */
  @SuppressWarnings("ReferenceEquality") // These are immutable, and comparing them would be slow.
  public boolean describes(ManagementImage other) {
    return other.directives() == image.directives() && other.past() == image.past();
  }

  /** Returns the highest ID, or 0 if there is none. */
  public long lastId() {
    return lastId;
  }

  public SettingsHistory past() {
    return image.past();
  }

  /** Returns the directives that are stored for a sender, newest first. */
  List<StoredDirective> storedFor(Edge sender) {
    return stored.of(sender).sorted(StoredDirective.OLDEST_FIRST.reversed()).toList();
  }

  /**
   * Returns the newest stored or former setting for a sender that gives an attribute this value.
   */
  Optional<StoredDirective> newestWith(
      Edge sender, String attribute, String reported, Predicate<Directive> condition) {
    return everStored
        .scopesOf(sender)
        .map(scope -> byValue.computeIfAbsent(scope, this::groupByValue))
        .map(values -> values.getOrDefault(List.of(attribute, reported), List.of()))
        .flatMap(
            settings -> settings.stream().filter(one -> condition.test(one.directive())).limit(1))
        .max(StoredDirective.OLDEST_FIRST);
  }

  private Map<List<String>, List<StoredDirective>> groupByValue(SenderScope scope) {
    return everStored.in(scope).stream()
        .sorted(StoredDirective.OLDEST_FIRST.reversed())
        .collect(
            Collectors.groupingBy(
                one ->
                    List.of(
                        one.attribute(), one.setting().reported().orElse(one.setting().value()))));
  }
}
