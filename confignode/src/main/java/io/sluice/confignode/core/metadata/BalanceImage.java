package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What the balancer has to remember.
 *
 * @param splits by the ID of the old log
 * @param pinned the logs that an operator has placed, each with the value true
 * @param resizing the databases whose regions have yet to reach their replication factor, likewise
 */
public record BalanceImage(
    PersistentMap<Integer, LogSplit> splits,
    PersistentMap<Integer, Boolean> pinned,
    PersistentMap<String, Boolean> resizing) {
  static final BalanceImage EMPTY =
      new BalanceImage(PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty());

  /** Returns whether a region is in two logs, so that it must not be ended in either. */
  public boolean isSplitting(int regionId) {
    return splits.values().stream().anyMatch(split -> split.regionIds().contains(regionId));
  }

  BalanceImage withSplits(PersistentMap<Integer, LogSplit> changed) {
    return new BalanceImage(changed, pinned, resizing);
  }

  BalanceImage withPin(int logId, boolean set) {
    return new BalanceImage(
        splits, set ? pinned.with(logId, true) : pinned.without(logId), resizing);
  }

  BalanceImage withResizing(String database, boolean set) {
    return new BalanceImage(
        splits, pinned, set ? resizing.with(database, true) : resizing.without(database));
  }

  List<MetadataRecord> asRecords() {
    List<MetadataRecord> records = new ArrayList<>();
    splits.values().forEach(split -> records.add(new MetadataRecord.LogSplitSet(split)));
    pinned.keySet().forEach(log -> records.add(new MetadataRecord.LogPinned(log, true)));
    resizing.keySet().forEach(name -> records.add(new MetadataRecord.DatabaseResizing(name, true)));
    return records;
  }

  /** Returns the split that is creating a log. */
  public Optional<LogSplit> splitInto(UUID log) {
    return splits.values().stream().filter(split -> split.newLog().equals(log)).findFirst();
  }
}
