package io.sluice.confignode.core.settings;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.Directive;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ManagementImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.NameLists;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.SettingsVersion;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns one ALTER SENDERS into records. Below the feature level of versions, it keeps no history.
 */
public final class SettingsPlan {
  private final ClusterImage image;
  private final SettingsVersion version;
  private final boolean versioned;
  private final List<StoredDirective> stored;
  private final DirectiveIndex index;
  private final KnownEdges edges;
  private final List<MetadataRecord> records = new ArrayList<>();

  /** Prepares the records of {@code version}; {@code edges} are the senders in its scope. */
  public SettingsPlan(ClusterImage image, SettingsVersion version, List<Edge> edges) {
    this.image = image;
    this.version = version;
    this.versioned = image.featureLevel() >= Feature.SETTING_VERSIONS.level();
    this.stored = image.management().settings();
    this.index = new DirectiveIndex(image.management());
    this.edges = new KnownEdges(edges);
  }

  /** Stores values, which are given in the order of the version's attributes. */
  public List<MetadataRecord> set(List<String> values) throws StatusException {
    NameLists.reject(version.scope().senders(), image);
    for (int i = 0; i < values.size(); i++) {
      add(new Assignment(version.scope(), version.attributes().get(i), values.get(i)), 0);
    }
    replace(namedScopes());
    return finish();
  }

  /** Stores the values of the version's target again. */
  public List<MetadataRecord> revert() throws StatusException {
    var reversion = new Reversion(image.management(), version, edges);
    Map<String, List<SenderScope>> changed = reversion.changedScopes();
    // The ranks of the ID are free, because no value can deviate from a setting before it is
    // stored.
    long rank = 0;
    for (Assignment value : reversion.values(changed)) {
      add(value, rank++);
    }
    replace(changed);
    return finish();
  }

  private void add(Assignment value, long rank) {
    records.add(new MetadataRecord.DirectiveSet(value.stored(version.id(), version.user(), rank)));
  }

  /**
   * Ends the settings of some attributes within some scopes, and records what the senders there
   * have instead.
   */
  private void replace(Map<String, List<SenderScope>> scopes) {
    scopes.forEach(
        (attribute, parts) -> {
          var replaced = new ScopeSet(parts);
          stored.stream()
              .filter(
                  one ->
                      one.attribute().equals(attribute)
                          && edges
                              .spellings(one.scope())
                              .flatMap(replaced::covering)
                              .findAny()
                              .isPresent())
              .forEach(this::end);
        });
    found(scopes).forEach(this::remember);
  }

  private Stream<StoredDirective> found(Map<String, List<SenderScope>> scopes) {
    if (!versioned) {
      return Stream.empty();
    }
    var found = new FoundValues(image.management(), index, edges, version.id());
    scopes.forEach((attribute, parts) -> parts.forEach(scope -> found.add(scope, attribute)));
    return found.all().stream();
  }

  private void remember(StoredDirective found) {
    records.add(new MetadataRecord.DirectiveSet(found));
    end(found);
  }

  private Map<String, List<SenderScope>> namedScopes() {
    Map<String, List<SenderScope>> scopes = new TreeMap<>();
    version.attributes().forEach(name -> scopes.put(name, List.of(version.scope())));
    return scopes;
  }

  private void end(StoredDirective setting) {
    records.add(
        versioned
            ? new MetadataRecord.SettingEnded(setting.key(), version.number())
            : new MetadataRecord.DirectiveGone(setting.key()));
  }

  /**
   * Withdraws the settings of the version's attributes. What they have replaced can return; see
   * {@link Resumption}.
   */
  public List<MetadataRecord> reset() throws StatusException {
    Map<Boolean, List<StoredDirective>> named =
        stored.stream()
            .filter(one -> edges.includes(version.scope(), one.scope()))
            .collect(
                Collectors.partitioningBy(one -> version.attributes().contains(one.attribute())));
    List<StoredDirective> withdrawn = named.get(true);
    if (withdrawn.isEmpty()
        && image.management().replacedExceptions().stream()
            .noneMatch(
                one ->
                    edges.includes(version.scope(), one.scope())
                        && version.concerns(one.attribute()))) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "No such setting is stored for %s. Use a pattern that SHOW SENDER SETTINGS lists."
              .formatted(version.scope()));
    }
    requireWholeStatements(withdrawn, named.get(false));

    withdrawn.forEach(this::end);
    // A later statement cannot see that a value has deviated from a withdrawn setting.
    found(namedScopes()).filter(one -> one.directive().id() != 0).forEach(this::remember);
    new Resumption(index, edges, version.scope(), Set.copyOf(withdrawn))
        .settings()
        .forEach(one -> records.add(new MetadataRecord.SettingResumed(one.key())));
    return finish();
  }

  /** Without its invalid part, the rest of a rejected statement would take effect. */
  private static void requireWholeStatements(
      List<StoredDirective> withdrawn, List<StoredDirective> others) throws StatusException {
    Set<Long> statements =
        withdrawn.stream()
            .map(StoredDirective::directive)
            .filter(Directive::isDocument)
            .map(Directive::id)
            .collect(Collectors.toSet());
    List<String> rest =
        others.stream()
            .filter(one -> statements.contains(one.directive().id()))
            .map(StoredDirective::attribute)
            .distinct()
            .toList();
    if (!rest.isEmpty()) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "The same statement has also set %s. Reset that too, or first set it again in a statement of its own."
              .formatted(String.join(", ", rest)));
    }
  }

  private List<MetadataRecord> finish() throws StatusException {
    if (versioned) {
      records.add(new MetadataRecord.VersionAdded(version));
    }
    ManagementImage changed = image.replay(records).management();
    if (version.action() != SettingsVersion.Action.RESET) {
      SettingLimits.require(changed.settings());
    }
    SettingLimits.excess(changed.past())
        .ifPresent(last -> records.add(new MetadataRecord.VersionsGone(last)));
    return records;
  }
}
