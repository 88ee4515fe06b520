package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ReceivedSetting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The directives for senders, their histories, and the settings from receivers (ADR 80, 96).
 * Immutable.
 *
 * @param directives by {@link StoredDirective#key}
 * @param histories by {@link Sender#key}
 * @param received by attribute
 */
public record ManagementImage(
    PersistentMap<String, StoredDirective> directives,
    PersistentMap<String, SenderHistory> histories,
    PersistentMap<String, ReceivedSetting> received,
    SettingsHistory past) {
  static final ManagementImage EMPTY =
      new ManagementImage(
          PersistentMap.empty(),
          PersistentMap.empty(),
          PersistentMap.empty(),
          SettingsHistory.EMPTY);

  ManagementImage with(StoredDirective stored) {
    return new ManagementImage(directives.with(stored.key(), stored), histories, received, past);
  }

  ManagementImage with(String sender, SenderHistory history) {
    return new ManagementImage(directives, histories.with(sender, history), received, past);
  }

  ManagementImage withoutDirective(String key) {
    return new ManagementImage(directives.without(key), histories, received, past);
  }

  ManagementImage withoutHistory(String sender) {
    return new ManagementImage(directives, histories.without(sender), received, past);
  }

  ManagementImage withReceived(PersistentMap<String, ReceivedSetting> changed) {
    return new ManagementImage(directives, histories, changed, past);
  }

  ManagementImage with(SettingsHistory changed) {
    return new ManagementImage(directives, histories, received, changed);
  }

  ManagementImage ending(String key, long version) {
    StoredDirective stored = directives.get(key);
    return stored == null
        ? this
        : withoutDirective(key).with(past.with(new FormerSetting(stored, version)));
  }

  ManagementImage resuming(String key) {
    FormerSetting former = past.former().get(key);
    return former == null ? this : with(former.stored()).with(past.withoutFormer(key));
  }

  /** Returns the directives that are settings, oldest first. */
  public List<StoredDirective> settings() {
    return directives.values().stream()
        .filter(stored -> stored.directive() instanceof Directive.Setting)
        .sorted(StoredDirective.OLDEST_FIRST)
        .toList();
  }

  /**
   * A version ends the setting of a cluster ID because of that sender's name, which is unknown
   * here.
   */
  private static boolean hasReplaced(SenderScope wider, SenderScope ended) {
    return wider.includes(
        ended.isClusterId()
            ? new SenderScope(wider.senders(), ended.pipe(), ended.knownAtMs())
            : ended);
  }

  /**
   * Returns the settings for a narrower scope that a stored one has replaced, unless they were
   * withdrawn since.
   */
  public List<StoredDirective> replacedExceptions() {
    Set<List<?>> present = new HashSet<>();
    Map<List<?>, List<SenderScope>> byVersion = new HashMap<>();
    for (StoredDirective one : settings()) {
      present.add(List.of(one.attribute(), one.scope().withLaterSenders()));
      byVersion
          .computeIfAbsent(
              List.of(one.attribute(), past.numberOf(one.directive())), absent -> new ArrayList<>())
          .add(one.scope());
    }
    Map<List<?>, Long> resets = new HashMap<>();
    for (SettingsVersion version : past.versions().values()) {
      if (version.action() == SettingsVersion.Action.RESET) {
        version
            .attributes()
            .forEach(
                attribute -> resets.put(List.of(attribute, version.scope()), version.number()));
      }
    }

    List<StoredDirective> replaced = new ArrayList<>();
    for (FormerSetting one : past.former().values()) {
      List<?> place = List.of(one.stored().attribute(), one.stored().scope().withLaterSenders());
      SenderScope scope = one.stored().scope();
      if (!one.wasFound()
          && byVersion
              .getOrDefault(List.of(one.stored().attribute(), one.endedBy()), List.of())
              .stream()
              .anyMatch(wider -> hasReplaced(wider, scope))
          && !present.contains(place)
          && resets.getOrDefault(place, 0L) < one.endedBy()) {
        replaced.add(one.stored());
      }
    }
    return replaced;
  }

  List<MetadataRecord> asRecords() {
    List<MetadataRecord> records = new ArrayList<>(past.asRecords());
    directives.values().forEach(stored -> records.add(new MetadataRecord.DirectiveSet(stored)));
    histories.forEach(
        (sender, history) -> records.add(new MetadataRecord.SenderHistorySet(sender, history)));
    received.values().forEach(one -> records.add(new MetadataRecord.SettingReceived(one)));
    return records;
  }

  /** Returns the TTL rules that a receiver has set here. */
  public Map<String, Long> receivedTtlRules() {
    ReceivedSetting ttl = received.get(ManagedKind.TTL.key());
    return ttl == null ? Map.of() : ttl.ttlRules();
  }
}
