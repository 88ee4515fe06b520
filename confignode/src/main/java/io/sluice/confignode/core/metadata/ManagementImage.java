package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.sync.manage.ReceivedSetting;
import java.util.ArrayList;
import java.util.List;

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
    PersistentMap<String, ReceivedSetting> received) {
  static final ManagementImage EMPTY =
      new ManagementImage(PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty());

  ManagementImage with(StoredDirective stored) {
    return new ManagementImage(directives.with(stored.key(), stored), histories, received);
  }

  ManagementImage with(String sender, SenderHistory history) {
    return new ManagementImage(directives, histories.with(sender, history), received);
  }

  ManagementImage withoutDirective(String key) {
    return new ManagementImage(directives.without(key), histories, received);
  }

  ManagementImage withoutHistory(String sender) {
    return new ManagementImage(directives, histories.without(sender), received);
  }

  ManagementImage withReceived(PersistentMap<String, ReceivedSetting> changed) {
    return new ManagementImage(directives, histories, changed);
  }

  List<MetadataRecord> asRecords() {
    List<MetadataRecord> records = new ArrayList<>();
    directives.values().forEach(stored -> records.add(new MetadataRecord.DirectiveSet(stored)));
    histories.forEach(
        (sender, history) -> records.add(new MetadataRecord.SenderHistorySet(sender, history)));
    received.values().forEach(one -> records.add(new MetadataRecord.SettingReceived(one)));
    return records;
  }
}
