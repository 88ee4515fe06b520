package io.sluice.datanode.pipe.plan;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The points that a changeset leaves out of a file or of rows.
 *
 * @param deletedUpTo no deletion after this log index applies
 * @param hidden returns the deletions that apply to a series
 */
public record Omissions(
    PointFilter filter,
    long deletedUpTo,
    RegionImage image,
    Function<SeriesKey, List<Hidden>> hidden) {

  /** Creates omissions that apply the same deletions to all series. */
  public Omissions(PointFilter filter, long deletedUpTo, RegionImage image) {
    this(filter, deletedUpTo, image, key -> deletionsUpTo(image, key, deletedUpTo));
  }

  static List<Hidden> deletionsUpTo(RegionImage image, SeriesKey series, long index) {
    List<Hidden> all = image.hidden().get(series);
    return all == null ? List.of() : all.stream().filter(one -> one.atIndex() <= index).toList();
  }

  /** Returns what the slices of a history omit: what it does not ask for, and deleted points. */
  static Omissions outside(
      Plan.History history, RegionImage image, Function<SeriesKey, List<Hidden>> deletions) {
    Map<String, List<TimeRange>> times = new HashMap<>();
    for (Resend.Part part : history.parts()) {
      times.computeIfAbsent(part.device(), device -> new ArrayList<>()).add(part.times());
    }
    times.replaceAll((device, wanted) -> DeletedRanges.of(wanted).spared(TimeRange.ALL));
    return new Omissions(
        history.filter().only(key -> times.isEmpty() || times.containsKey(key.device())),
        Long.MAX_VALUE,
        image,
        key ->
            Stream.concat(
                    deletions.apply(key).stream(),
                    times.getOrDefault(key.device(), List.of()).stream()
                        .map(unwanted -> new Hidden(unwanted, Long.MAX_VALUE)))
                .toList());
  }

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
    return List.copyOf(omitted);
  }

  /** Returns the deletions of a series that apply. */
  public List<Hidden> deletions(SeriesInfo series) {
    return hidden.apply(series.key());
  }

  /** Returns whether all of a file is sent, as far as that is known without reading it. */
  public boolean sparesAll(SealedFile file) {
    return filter.includesAll(file.times()) && image.lastDeletion() <= file.end();
  }

  /** Returns the index of the newest deletion that may apply to the range with this end, or 0. */
  long lastDeletionAfter(long end) {
    if (Math.min(image.lastDeletion(), deletedUpTo) <= end) {
      return 0;
    }
    long[] last = {0};
    image
        .hidden()
        .forEachDeletion(
            one -> {
              if (end < one.atIndex() && one.atIndex() <= deletedUpTo) {
                last[0] = Math.max(last[0], one.atIndex());
              }
            });
    return last[0];
  }
}
