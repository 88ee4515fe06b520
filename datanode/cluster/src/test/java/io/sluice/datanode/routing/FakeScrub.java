package io.sluice.datanode.routing;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.region.replica.RegionScrub;
import io.sluice.storage.region.scrub.ScrubReport;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Checks three files of each region in two calls, and finds one corrupt. */
public final class FakeScrub implements RegionScrub {
  private final Map<Long, Collection<UUID>> begun = new ConcurrentHashMap<>();
  private final Map<Long, Boolean> asked = new ConcurrentHashMap<>();

  @Override
  public synchronized long begin(Collection<UUID> regions) {
    long id = begun.size() + 1;
    begun.put(id, List.copyOf(regions));
    return id;
  }

  @Override
  public Progress await(long scrub, long waitMs) throws StatusException {
    if (!begun.containsKey(scrub)) {
      throw new StatusException(StatusCode.NO_SUCH_QUERY, "no scrub " + scrub);
    }
    if (asked.putIfAbsent(scrub, true) == null) {
      return new Progress(false, 100, List.of());
    }
    return new Progress(
        true,
        300,
        begun.get(scrub).stream()
            .map(
                region ->
                    new ScrubReport(
                        region,
                        3,
                        300,
                        List.of(new ScrubReport.Found("files/1", 100, true, "corrupt")),
                        1))
            .toList());
  }
}
