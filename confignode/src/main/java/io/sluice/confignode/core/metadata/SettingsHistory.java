package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.sync.manage.Directive;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest versions of the stored settings, and the values that they have ended. Immutable.
 *
 * @param versions by their ID; their numbers are consecutive
 * @param former by {@link StoredDirective#key}
 */
public record SettingsHistory(
    PersistentMap<Long, SettingsVersion> versions, PersistentMap<String, FormerSetting> former) {
  static final SettingsHistory EMPTY =
      new SettingsHistory(PersistentMap.empty(), PersistentMap.empty());

  /** Returns the oldest version to which a statement can return. */
  public long oldest() {
    return versions.isEmpty() ? 0 : versions.values().iterator().next().number() - 1;
  }

  public long latest() {
    return oldest() + versions.size();
  }

  /**
   * Returns the version of a setting. One that is older than all versions belongs to {@link
   * #oldest}.
   */
  public long numberOf(Directive setting) {
    SettingsVersion version = versions.get(setting.id());
    return version == null ? oldest() : version.number();
  }

  SettingsHistory with(SettingsVersion version) {
    return new SettingsHistory(versions.with(version.id(), version), former);
  }

  SettingsHistory with(FormerSetting setting) {
    return new SettingsHistory(versions, former.with(setting.stored().key(), setting));
  }

  SettingsHistory withoutFormer(String key) {
    return new SettingsHistory(versions, former.without(key));
  }

  SettingsHistory after(long number) {
    SettingsHistory kept = EMPTY;
    for (SettingsVersion version : versions.values()) {
      kept = version.number() > number ? kept.with(version) : kept;
    }
    for (FormerSetting setting : former.values()) {
      kept = setting.endedBy() > number ? kept.with(setting) : kept;
    }
    return kept;
  }

  List<MetadataRecord> asRecords() {
    List<MetadataRecord> records = new ArrayList<>();
    versions.values().forEach(version -> records.add(new MetadataRecord.VersionAdded(version)));
    for (FormerSetting setting : former.values()) {
      records.add(new MetadataRecord.DirectiveSet(setting.stored()));
      records.add(new MetadataRecord.SettingEnded(setting.stored().key(), setting.endedBy()));
    }
    return records;
  }
}
