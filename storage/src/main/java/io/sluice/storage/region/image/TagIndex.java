package io.sluice.storage.region.image;

import io.sluice.common.collect.PersistentMap;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TagFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An index of a region's series by their tags. Immutable; derived from the schema. */
public final class TagIndex {
  public static final TagIndex EMPTY = new TagIndex(PersistentMap.empty());

  private final PersistentMap<Tagged, SeriesKey> series;

  private TagIndex(PersistentMap<Tagged, SeriesKey> series) {
    this.series = series;
  }

  /** Ordered by key, value, series. A null series stands before all others. */
  private record Tagged(String key, String value, SeriesKey series) implements Comparable<Tagged> {
    @Override
    public int compareTo(Tagged other) {
      int order = key.compareTo(other.key);
      if (order == 0) {
        order = value.compareTo(other.value);
      }
      if (order != 0 || series == other.series) {
        return order;
      }
      return series == null ? -1 : other.series == null ? 1 : series.compareTo(other.series);
    }
  }

  List<SeriesKey> matching(TagFilter filter) {
    List<SeriesKey> found = new ArrayList<>();
    // The smallest text above another is that text followed by a zero character.
    Tagged from = new Tagged(filter.key(), filter.contains() ? "" : filter.value(), null);
    Tagged to =
        filter.contains()
            ? new Tagged(filter.key() + '\0', "", null)
            : new Tagged(filter.key(), filter.value() + '\0', null);
    series.forEachIn(
        from,
        to,
        (tagged, key) -> {
          if (filter.accepts(tagged.value())) {
            found.add(key);
          }
        });
    return found;
  }

  /**
   * Updates the index after the properties of these series have changed; either is {@link
   * DeviceProperties#NONE} for none.
   */
  TagIndex replaced(
      String device, List<String> measurements, DeviceProperties before, DeviceProperties now) {
    PersistentMap<Tagged, SeriesKey> all = series;
    for (String measurement : measurements) {
      Map<String, String> old = before.of(measurement).tags();
      Map<String, String> tags = now.of(measurement).tags();
      if (!old.equals(tags)) {
        SeriesKey key = new SeriesKey(device, measurement);
        for (Map.Entry<String, String> tag : old.entrySet()) {
          all = all.without(new Tagged(tag.getKey(), tag.getValue(), key));
        }
        for (Map.Entry<String, String> tag : tags.entrySet()) {
          all = all.with(new Tagged(tag.getKey(), tag.getValue(), key), key);
        }
      }
    }
    return all == series ? this : new TagIndex(all);
  }
}
