package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;
import java.util.ArrayList;
import java.util.List;

/**
 * The directives for senders, and the senders' histories (ADR 80). Immutable.
 *
 * @param directives by {@link StoredDirective#key}
 * @param histories by {@link Sender#key}
 */
public record ManagementImage(
    PersistentMap<String, StoredDirective> directives,
    PersistentMap<String, SenderHistory> histories) {
  static final ManagementImage EMPTY =
      new ManagementImage(PersistentMap.empty(), PersistentMap.empty());

  ManagementImage with(StoredDirective stored) {
    return new ManagementImage(directives.with(stored.key(), stored), histories);
  }

  ManagementImage with(String sender, SenderHistory history) {
    return new ManagementImage(directives, histories.with(sender, history));
  }

  ManagementImage withoutDirective(String key) {
    return new ManagementImage(directives.without(key), histories);
  }

  ManagementImage withoutHistory(String sender) {
    return new ManagementImage(directives, histories.without(sender));
  }

  List<MetadataRecord> asRecords() {
    List<MetadataRecord> records = new ArrayList<>();
    directives.values().forEach(stored -> records.add(new MetadataRecord.DirectiveSet(stored)));
    histories.forEach(
        (sender, history) -> records.add(new MetadataRecord.SenderHistorySet(sender, history)));
    return records;
  }
}
