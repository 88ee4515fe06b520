package io.sluice.datanode.pipe.plan;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.List;

/**
 * The points that a changeset leaves out of a file or of rows.
 *
 * @param deletedUpTo deletions up to this log index apply
 */
public record Omissions(PointFilter filter, long deletedUpTo, RegionImage image) {

  /** Returns the times to omit from a series in the range with this end and route. */
  public List<TimeRange> of(SeriesInfo series, long end, Route route) {
    if (filter.times().empty() || !filter.includes(series.key())) {
      return List.of(TimeRange.ALL);
    }
    List<TimeRange> omitted = new ArrayList<>();
    if (filter.times().first() > Long.MIN_VALUE) {
      omitted.add(new TimeRange(Long.MIN_VALUE, filter.times().first() - 1));
    }
    if (filter.times().last() < Long.MAX_VALUE) {
      omitted.add(new TimeRange(filter.times().last() + 1, Long.MAX_VALUE));
    }
    deletions(series).stream()
        .filter(deletion -> deletion.hides(end, route))
        .forEach(deletion -> omitted.add(deletion.range()));
    return omitted;
  }

  /** Returns the deletions of a series that apply. */
  public List<Hidden> deletions(SeriesInfo series) {
    List<Hidden> all = image.hidden().get(series.key());
    return all == null
        ? List.of()
        : all.stream().filter(one -> one.atIndex() <= deletedUpTo).toList();
  }

  /** Returns whether all of a file is sent, as far as that is known without reading it. */
  public boolean sparesAll(SealedFile file) {
    return filter.includesAll(file.times()) && image.lastDeletion() <= file.end();
  }

  /** Returns the index of the newest deletion that may apply to the range with this end, or 0. */
  long lastDeletionAfter(long end) {
    long[] last = {0};
    image
        .hidden()
        .forEach(
            (key, all) -> {
              for (Hidden one : all) {
                if (end < one.atIndex() && one.atIndex() <= deletedUpTo) {
                  last[0] = Math.max(last[0], one.atIndex());
                }
              }
            });
    return last[0];
  }
}
