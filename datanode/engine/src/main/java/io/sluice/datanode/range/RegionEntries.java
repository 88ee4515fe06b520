package io.sluice.datanode.range;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.SelectedSeries.Found;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Proposes entries to several regions in parallel, and to each region in order. Used once. */
public final class RegionEntries {
  private final Map<UUID, Pending> regions = new LinkedHashMap<>();

  private record Pending(RegionAccess region, Queue<LogEntry> entries) {}

  /** Proposes an entry once to each region that has any of some series. */
  public static void proposeToAll(List<Found> series, LogEntry entry) throws StatusException {
    var all = new RegionEntries();
    for (Found one : series) {
      if (!all.regions.containsKey(one.region().id())) {
        all.add(one.region(), entry);
      }
    }
    all.propose();
  }

  void add(RegionAccess region, LogEntry entry) {
    regions
        .computeIfAbsent(region.id(), id -> new Pending(region, new ArrayDeque<>()))
        .entries()
        .add(entry);
  }

  /** Returns when all entries are applied, or throws the first rejection. */
  void propose() throws StatusException {
    while (!regions.isEmpty()) {
      List<CompletableFuture<WriteOutcome>> proposed =
          regions.values().stream()
              .map(one -> one.region().propose(one.entries().remove()).thenApply(WriteOutcome::of))
              .toList();
      for (WriteOutcome outcome : proposed.stream().map(CompletableFuture::join).toList()) {
        outcome.orThrow();
      }
      regions.values().removeIf(one -> one.entries().isEmpty());
    }
  }
}
