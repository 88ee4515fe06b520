package io.sluice.storage.rollup;

import io.sluice.common.collect.LastUsed;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SealedFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the rollups of a region know of one series. An unreadable rollup knows nothing. Not
 * thread-safe.
 */
public final class SeriesRollups {
  /** The inputs of several rollups can alternate in time. */
  private static final int LOADED_MAX = 8;

  private final Rollups rollups;
  private final RollupSet set;
  private final SeriesKey series;
  private final Map<Rollup, DirectoryEntry> entries = new HashMap<>();
  private final Map<Rollup, byte[][]> loaded = new LastUsed<>(LOADED_MAX);
  private long loadedBytes;

  SeriesRollups(Rollups rollups, RollupSet set, SeriesKey series) {
    this.rollups = rollups;
    this.set = set;
    this.series = series;
  }

  /** Returns whether a file is known to have no point of the series. */
  public boolean isAbsentFrom(SealedFile file) {
    RollupSet.Place place = set.placeOf(file);
    try {
      return place != null && !entryIn(place.rollup()).isIn(place.input());
    } catch (IOException unreadable) {
      return false;
    }
  }

  /** Returns buckets that describe all points of the series in a file. */
  public Optional<BucketCoder.Decoder> bucketsOf(SealedFile file, Bucket.Detail needed) {
    RollupSet.Place place = set.placeOf(file);
    try {
      return Optional.ofNullable(place == null ? null : segmentsIn(place.rollup())[place.input()])
          .map(segment -> new BucketCoder.Decoder(segment, needed, place.rollup().isOutdated()));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the size of the segments that it keeps on the heap. */
  public long loadedBytes() {
    return loadedBytes;
  }

  private DirectoryEntry entryIn(Rollup rollup) throws IOException {
    DirectoryEntry entry = entries.get(rollup);
    if (entry == null) {
      entry = rollups.find(rollup, series);
      entries.put(rollup, entry);
    }
    return entry;
  }

  private byte[][] segmentsIn(Rollup rollup) throws IOException {
    if (!loaded.containsKey(rollup)) {
      loaded.put(rollup, rollup.readSegments(entryIn(rollup)));
      loadedBytes =
          loaded.values().stream()
              .flatMap(Arrays::stream)
              .mapToLong(segment -> segment == null ? 0 : segment.length)
              .sum();
    }
    return loaded.get(rollup);
  }
}
