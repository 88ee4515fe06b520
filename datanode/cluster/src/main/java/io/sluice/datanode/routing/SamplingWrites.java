package io.sluice.datanode.routing;

import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SamplingUpdate;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Writes the sampling of series to their regions. */
public final class SamplingWrites {
  private static final int ENTRY_SERIES_MAX = 2_000;

  private SamplingWrites() {}

  /** Returns when all updates are durable. Each should name one series. */
  public static void store(ClusterRegions regions, List<SamplingUpdate> updates)
      throws StatusException {
    Map<UUID, RegionAccess> targets = new HashMap<>();
    Map<UUID, List<SamplingUpdate>> shares = new LinkedHashMap<>();
    for (SamplingUpdate update : updates) {
      RegionAccess region = regions.regionOf(update.device());
      targets.putIfAbsent(region.id(), region);
      shares.computeIfAbsent(region.id(), first -> new ArrayList<>()).add(update);
    }
    for (Map.Entry<UUID, List<SamplingUpdate>> share : shares.entrySet()) {
      List<SamplingUpdate> all = share.getValue();
      for (int from = 0; from < all.size(); from += ENTRY_SERIES_MAX) {
        List<SamplingUpdate> part =
            all.subList(from, Math.min(from + ENTRY_SERIES_MAX, all.size()));
        var entry = new LogEntry.SetSampling(SamplingUpdate.combined(part), /* restored= */ false);
        ApplyResult result = targets.get(share.getKey()).propose(entry).join();
        if (result instanceof ApplyResult.Refused refused) {
          throw new StatusException(refused.code(), refused.message());
        } else if (result instanceof ApplyResult.Unavailable unavailable) {
          throw new StatusException(unavailable.code(), unavailable.message());
        }
      }
    }
  }
}
