package io.sluice.storage.region.image;

import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.DeletionAt;
import io.sluice.storage.region.RegionView.Hidden;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Finds the deletions that pipes ship, one by one, in the order of the log. Stateless. */
public final class ClientDeletions {
  private ClientDeletions() {}

  /**
   * The first above {@code index} that is shipped to {@code receiver}: made by a client here, or
   * received by a pipe without having passed that cluster. Series are left out where a later
   * deletion covers it.
   */
  public static Optional<DeletionAt> firstAfter(RegionImage image, long index, UUID receiver) {
    if (image.lastDeletion() <= index) {
      return Optional.empty();
    }
    First first = new First(index);
    image
        .hidden()
        .forEach(
            (key, all) ->
                all.stream()
                    .filter(hidden -> receiver == null || !hidden.route().passes(receiver))
                    .forEach(hidden -> first.see(key, hidden)));
    return first.found();
  }

  private static final class First {
    private final long after;
    private long at = Long.MAX_VALUE;
    private Hidden hidden;
    private boolean series;
    private Map<String, List<String>> devices = Map.of();

    First(long after) {
      this.after = after;
    }

    void see(SeriesKey key, Hidden candidate) {
      if (candidate.atIndex() <= after || candidate.atIndex() > at) {
        return;
      }
      if (candidate.atIndex() < at) {
        at = candidate.atIndex();
        hidden = candidate;
        series = true;
        devices = new LinkedHashMap<>();
      }
      // The next receiver would remove the points that a start time has spared here. Versions that
      // stored such a range sent no negative timestamps.
      series &= candidate.series() && candidate.range().first() <= 0;
      devices.computeIfAbsent(key.device(), device -> new ArrayList<>()).add(key.measurement());
    }

    Optional<DeletionAt> found() {
      if (hidden == null) {
        return Optional.empty();
      }
      List<Deletion.Device> all = new ArrayList<>();
      devices.forEach((device, series) -> all.add(new Deletion.Device(device, series)));
      return Optional.of(
          new DeletionAt(
              at,
              hidden.route(),
              new Deletion(
                  hidden.range(), series, all, hidden.effect().kind().over(hidden.range()))));
    }
  }
}
