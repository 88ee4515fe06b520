package io.sluice.sim.replica;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.sim.replica.PointFiles.PointKey;
import io.sluice.storage.region.SelectionStep;
import io.sluice.storage.region.UnsentDrop;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** What a region must contain, derived from its committed entries without any product code. */
final class RegionModel {
  /** The switch of an altered pipe, which must precede a region's first point. */
  static final LogEntry FIRST_ENTRY =
      new LogEntry.AddSelectionStep(2, 0, SelectionStep.switchTo(1));

  static final long NEVER = Long.MAX_VALUE;

  final UUID id;
  final String database;

  /** The points of the files that clients have staged, by name. */
  final Map<String, Map.Entry<PointKey, Long>> staged = new HashMap<>();

  /** Every value that has been committed. No two writes have the same. */
  final Set<Long> values = new HashSet<>();

  /**
   * The log that has its entries now, and the one that it continues in after its next LEAVE item.
   */
  UUID log;

  UUID nextLog;
  final Set<UUID> formerLogs = new HashSet<>();

  long beginIndex = NEVER;
  long endIndex = NEVER;

  /** Whether DELETE DATABASE has succeeded. */
  boolean deleted;

  /** The writes to each point since its last deletion. */
  private final SortedMap<PointKey, List<Write>> points = new TreeMap<>();

  private final Map<Source, AppliedPosition> positions = new HashMap<>();
  private final List<UnsentDrop> drops = new ArrayList<>();
  private long epochTerm = -1;
  private boolean switched;

  private record Write(long index, long value) {}

  RegionModel(UUID id, String database) {
    this.id = id;
    this.database = database;
  }

  boolean exists() {
    return beginIndex != NEVER && endIndex == NEVER;
  }

  /** Applies an entry, and returns what is wrong with its place in the log. */
  Optional<String> apply(long term, long index, LogEntry entry, boolean sharedLog) {
    if (entry instanceof LogEntry.NewLeader) {
      epochTerm = term;
    } else if (entry.equals(FIRST_ENTRY)) {
      switched = true;
    } else if (epochTerm != term) {
      return Optional.of("entry " + index + " precedes the epoch of its term");
    } else if (entry instanceof LogEntry.InsertRows insert) {
      insert
          .rows()
          .forEach(
              row ->
                  write(new PointKey(row.device(), row.time()), index, (Long) row.values().get(0)));
    } else if (entry instanceof LogEntry.LoadFile load
        && Objects.equals(load.expect(), positions.get(load.source()))) {
      positions.put(load.source(), load.set());
      write(
          staged.get(load.stagedName()).getKey(), index, staged.get(load.stagedName()).getValue());
    } else if (entry instanceof LogEntry.DeleteData deletion) {
      points
          .keySet()
          .removeIf(
              key ->
                  deletion.range().contains(key.time())
                      && deletion.patterns().get(0).matches(key.device() + ".s"));
    } else if (entry instanceof LogEntry.DropUnsent drop) {
      drops.add(drop.drop());
    }
    return sharedLog && !switched && !values.isEmpty()
        ? Optional.of("entry " + index + " precedes the switch of an altered pipe")
        : Optional.empty();
  }

  private void write(PointKey key, long index, long value) {
    values.add(value);
    points.computeIfAbsent(key, first -> new ArrayList<>()).add(new Write(index, value));
  }

  /**
   * Compares points with the model. A point that has expired or was dropped may be missing, or have
   * an earlier value.
   */
  Optional<String> difference(SortedMap<PointKey, Long> actual, long expiredBefore) {
    for (Map.Entry<PointKey, Long> found : actual.entrySet()) {
      if (points.getOrDefault(found.getKey(), List.of()).stream()
          .noneMatch(write -> write.value() == found.getValue())) {
        return Optional.of("has " + found + ", which was deleted or never written");
      }
    }
    for (Map.Entry<PointKey, List<Write>> point : points.entrySet()) {
      PointKey key = point.getKey();
      Write last = point.getValue().get(point.getValue().size() - 1);
      if (!Objects.equals(actual.get(key), last.value())
          && key.time() >= expiredBefore
          && !wasDropped(key, last)) {
        return Optional.of("has " + actual.get(key) + " at " + key + " instead of " + last);
      }
    }
    return Optional.empty();
  }

  /** With several routes, a merged file can have points from before the preceding file's end. */
  private boolean wasDropped(PointKey key, Write write) {
    return drops.stream()
        .anyMatch(
            drop ->
                drop.times().contains(key.time())
                    && write.index() <= drop.last()
                    && (drop.after() < write.index() || !positions.isEmpty()));
  }
}
